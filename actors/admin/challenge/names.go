package challenge

import (
	"regexp"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// prefix is the label below which authorities look for the record.
	prefix = "_acme-challenge."
	// shared is the label of the name that leads viewers to the best edges.
	shared = "watch"
)

// digest is the form of a record's value: a SHA-256 digest in base64url.
var digest = regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`)

// mayProve reports whether a node may set the record called name. IsEdge says whether its
// certificate includes the edge role.
func mayProve(name, zone string, node model.NodeName, isEdge bool) bool {
	if name == prefix+shared+"."+zone { // even if a node is called "watch"
		return isEdge
	}
	return node != "" && name == prefix+string(node)+"."+zone
}
