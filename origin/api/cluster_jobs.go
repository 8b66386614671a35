package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// Job is the processing of one video.
type Job struct {
	Video   model.VideoID    `json:"video"`
	Title   string           `json:"title"`
	State   model.VideoState `json:"state"`
	Stage   string           `json:"stage"`
	Percent float64          `json:"percent"`
	ETA     float64          `json:"eta_seconds"`
	Done    int              `json:"chunks_done"`
	Chunks  int              `json:"chunks"`
	Node    model.NodeName   `json:"node"`
	Running []RunningChunk   `json:"running"`
}

// RunningChunk is a chunk that is being transcoded.
type RunningChunk struct {
	Chunk   int            `json:"chunk"`
	Node    model.NodeName `json:"node"` // this origin or a worker
	Percent float64        `json:"percent"`
}

// jobs answers GET /v1/jobs.
func (s *Server) jobs(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Cluster.Jobs(r.Context())
	if err != nil {
		return err
	}
	return rest.ListOf(w, r, "jobs", all, func(j Job) string { return string(j.Video) })
}
