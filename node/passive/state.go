package passive

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// watchFor is how long a copy looks for its original. The old address goes to a stranger sooner or later.
const watchFor = 30 * 24 * time.Hour

// State is what a restored origin knows of itself. It is zero for one that was never restored.
type State struct {
	Format   int      `json:"format"`
	ID       string   `json:"id"` // tells the copy's own answers from the original's
	IsTrial  bool     `json:"trial,omitempty"`
	Original Original `json:"original"`
	// Since is the time of the restore, or of the activation.
	Since time.Time `json:"since"`

	// AnsweredAt is the address at which the original has answered; empty if it never has.
	AnsweredAt string `json:"answered_at,omitempty"`
	// WasActive is set once the copy has run without being passive, and so may have data that the original lacks.
	WasActive   bool `json:"was_active,omitempty"`
	IsActivated bool `json:"activated,omitempty"`

	unreadable error
}

// File returns where a node keeps its State.
func File(c conf.Config) string { return filepath.Join(c.Node.DataDir, "restored.json") }

// Restored returns the State of a new copy.
func Restored(original Original, isTrial bool) State {
	return State{ID: rand.Text(), IsTrial: isTrial, Original: original, Since: time.Now().UTC()}
}

// Read returns a node's State. A file that cannot be read makes the node passive, because it may have said so.
func Read(c conf.Config) (s State) {
	raw, err := os.ReadFile(File(c))
	if errors.Is(err, fs.ErrNotExist) {
		return State{}
	}

	if err == nil {
		err = json.Unmarshal(raw, &s)
	}
	if err == nil {
		err = compat.Check("the file", s.Format, compat.First)
	}
	if err != nil {
		return State{unreadable: fmt.Errorf("%s cannot be read (%s)", File(c), fault.Detail(err))}
	}
	return s
}

// Write stores the State durably.
func (s State) Write(c conf.Config) error {
	s.Format = compat.First
	raw, _ := json.Marshal(s) // has only text and a time of this century
	return conf.WriteSecret(File(c), raw)
}

// Activated returns the State after the operator has made this copy the site.
func (s State) Activated() State {
	out := Restored(s.Original, false)
	out.IsActivated, out.WasActive = true, true
	if s.ID != "" { // the running node still answers with it
		out.ID = s.ID
	}
	return out
}

// Reason says why the copy is passive; empty if it is not.
func (s State) Reason() string {
	switch {
	case s.unreadable != nil:
		return s.unreadable.Error()
	case s.IsActivated:
		return ""
	case s.IsTrial:
		return "it was restored as a trial, with --data"
	case s.AnsweredAt != "":
		return "the original has answered at " + s.AnsweredAt
	}
	return ""
}

func (s State) looksForOriginal() bool {
	return s.ID != "" && !s.IsTrial && time.Since(s.Since) < watchFor
}
