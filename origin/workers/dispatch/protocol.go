// Package dispatch assigns chunks to workers, which are machines that transcode for this origin (origin/workers/worker).
//
//	POST /chunks                  a worker waits for a chunk: TaskRequest, answered with a Task or 204
//	GET  /chunks/{lease}/source   the uploaded file, also in ranges
//	POST /chunks/{lease}/report   Report; renews the lease. 404 tells the worker that the chunk is not needed
//	PUT  /chunks/{lease}          the finished chunk, as encode.Send writes it
//	POST /chunks/{lease}/failure  a fault.Problem: why the chunk failed
//
// A worker that does not report for 12 s loses its lease: the chunk runs elsewhere, and a late result is rejected.
// The scheduler (actors/transcode) decides which chunk a worker gets.
package dispatch

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// leaseTime is how long a worker may go without a report. Until its first one it has half of that, because the
	// answer with the task may have been lost.
	leaseTime = 12 * time.Second
	// MaxWait is how long a question may wait for a chunk.
	MaxWait = 20 * time.Second
)

// TaskRequest is a worker's poll for a chunk.
type TaskRequest struct {
	Build string  `json:"build"`        // encode.Build of the worker
	Room  int64   `json:"room"`         // largest source in bytes that it takes, besides those it works on
	Wait  float64 `json:"wait_seconds"` // at most MaxWait
	// AV1Encoder is the worker's encode.AV1Encoder. It gets chunks of AV1 only if the origin has the same.
	AV1Encoder string `json:"av1_encoder,omitempty"`
	// Marks says that the worker can encode traced videos. One that cannot is refused, because it would leave them unmarked.
	Marks bool `json:"marks,omitempty"`
}

// Task is a chunk with all that a worker needs to know.
type Task struct {
	Lease   string      `json:"lease"`
	Seconds float64     `json:"lease_seconds"` // how long it lasts after a report
	Source  string      `json:"source"`        // name of the file, the same for all chunks of a video
	Bytes   int64       `json:"bytes"`         // its size
	Preset  string      `json:"preset"`
	Threads int         `json:"threads"`
	Plan    model.Plan  `json:"plan"` // with this chunk alone
	Chunk   model.Chunk `json:"chunk"`
}

// Report is a worker's progress.
type Report struct {
	Done  int   `json:"done"` // of Total, as in encode.Progress
	Total int   `json:"total"`
	Moved int64 `json:"moved"` // bytes received and sent, which are progress too
}
