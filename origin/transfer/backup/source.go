package backup

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
)

// Source is the origin that a backup copies. It may be in use.
type Source struct {
	Node      model.NodeName
	Version   string // release of StreamGate
	Databases []Database
	Content   *store.Store
	// Title returns the title of a video, for messages.
	Title func(model.VideoID) string
	// Hold keeps the files that the rows need until release is called. Nil if the origin is stopped.
	Hold func(context.Context) (release func(), err error)
	// Files lists the files when the rows have been copied.
	Files func() ([]File, error)
}

// Database is a database of the origin.
type Database struct {
	Name string
	DB   *kv.DB
	Skip func(bucket string) bool // buckets that the node makes again
}

// File is a file of the node.
type File struct {
	Name string `json:"name"` // slashes between folders
	// Setting names the configuration's setting that has the path of this file, if there is one.
	Setting  string    `json:"setting,omitempty"`
	Size     int64     `json:"size"`
	Modified time.Time `json:"modified"`
	Parts    int       `json:"parts"` // how many of the index's parts it has

	path string // where it is now; empty for data
	data []byte
}

// Progress is how far a long call is.
type Progress struct {
	Step  string `json:"step"`            // such as "videos"
	Done  int64  `json:"done"`            // of Total
	Total int64  `json:"total,omitempty"` // 0 if unknown
	Bytes int64  `json:"bytes"`           // sent or received
}

// Report receives the progress. It may be called by several goroutines at a time.
type Report func(Progress)

// workers is how many objects are sent, read or checked at a time. Each needs memory for one part.
const workers = 4

// stopped returns the error of an ended context.
func stopped(ctx context.Context) error { return context.Cause(ctx) }
