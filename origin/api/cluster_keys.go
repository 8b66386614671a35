package api

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/rest"
)

// KeyRotation is the state of a rotation of the gossip keys.
type KeyRotation struct {
	Key      string           `json:"key"`      // id of the key that all nodes encrypt with
	Finished bool             `json:"finished"` // no node has another key
	Nodes    []model.NodeName `json:"nodes"`    // nodes that have the key
	Away     []model.NodeName `json:"away"`     // nodes seen before that are missing now: finishing would lock them out
	// ClusterSecret is about the secret that signs viewers' logins and tickets. A rotation replaces it
	// too; it needs no finishing.
	ClusterSecret *SecretReplacement `json:"cluster_secret,omitempty"`
}

// rotateTime is the time limit for a rotation. Nodes that do not answer within it have left the
// cluster.
const rotateTime = 20 * time.Second

// rotateKeys answers POST /v1/cluster:rotateGossipKey {finish, force}.
func (s *Server) rotateKeys(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Finish bool `json:"finish"`
		Force  bool `json:"force"`
	}
	raw, err := rest.ReadBody(w, r)
	if err == nil && len(raw) > 0 {
		err = textfile.Decode(raw, &in)
	}
	if err != nil {
		return err
	}
	if in.Force && !in.Finish {
		return fault.At("origin/api.rotateKeys", fault.Invalid, "/force", "force requires finish")
	}
	ctx, cancel := context.WithTimeout(r.Context(), rotateTime)
	defer cancel()
	out, err := s.Cluster.RotateKeys(ctx, in.Finish, in.Force)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}
