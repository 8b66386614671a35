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
	// sharedByOrigins is the label of the name that leads creators to any origin.
	sharedByOrigins = "origin"
)

// digest is the form of a record's value: a SHA-256 digest in base64url.
var digest = regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`)

// mayProve reports whether a node may set the record called name. Has tells the roles in its certificate.
func mayProve(name, zone string, node model.NodeName, has func(model.Role) bool) bool {
	switch name { // whatever the node is called
	case prefix + shared + "." + zone:
		return has(model.EdgeRole)
	case prefix + sharedByOrigins + "." + zone:
		return has(model.OriginRole)
	}
	return node != "" && name == prefix+string(node)+"."+zone
}
