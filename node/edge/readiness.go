package edge

import (
	"slices"

	"github.com/streamgate/streamgate/internal/obs/health"
)

// viewerReadiness is a node's readiness for viewers. Playback outlasts the failure of an origin's storage, also if that
// origin is on the edge's own node. The admin port and the creators' API still report such a node as not ready.
type viewerReadiness struct {
	reasons  func() []health.Reason
	isOrigin bool
}

// ofOrigin reports whether a problem is one of the origin's storage. Other edges avoid a full disk: they cannot store
// receipts, and viewers can go elsewhere.
func (v viewerReadiness) ofOrigin(code string) bool {
	switch code {
	case "database-failing", "bucket-failing":
		return true
	case "disk-full", "store-failing":
		return v.isOrigin
	}
	return false
}

// problems returns the node's reasons without those of the origin's storage.
func (v viewerReadiness) problems() []health.Reason {
	return slices.DeleteFunc(v.reasons(), func(r health.Reason) bool { return v.ofOrigin(r.Code) })
}

// ready returns nil if the edge takes new viewers.
func (v viewerReadiness) ready() error {
	var checks health.Registry
	checks.Add(v.problems)
	return checks.Ready()
}

// warnings returns the codes that concern origins. The others are only for the admin port.
func (v viewerReadiness) warnings() (codes []string) {
	for _, r := range v.reasons() {
		if (r.Code == noOrigin || r.Code == behindOrigin || v.ofOrigin(r.Code)) && !slices.Contains(codes, r.Code) {
			codes = append(codes, r.Code)
		}
	}
	return codes
}
