package migrate

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// stateFile is the file in the data folder that remembers a move.
const stateFile = "moved.json"

// formerUploads is where the folder of the uploads is after the move.
const formerUploads = "uploads-before-move"

// Target names the settings of the destination.
type Target struct {
	DatabaseFile    string `json:"database_file"`
	ContentURL      string `json:"content_url"`
	CredentialsFile string `json:"content_credentials_file,omitempty"`
	CAFile          string `json:"content_ca_file,omitempty"`
}

// Apply changes the settings of an origin to those of the destination.
func (t Target) Apply(c *conf.Config) {
	c.Origin.DatabaseFile = t.DatabaseFile
	c.Origin.Content = conf.Content{URL: t.ContentURL, CredentialsFile: t.CredentialsFile, CAFile: t.CAFile}
}

// State is what an origin remembers of its move. It counts from the moment in which MovedAt is on disk.
type State struct {
	ID      string    `json:"id"`     // marks what a move has begun to fill
	Target  Target    `json:"target"` // which had no data of others
	MovedAt time.Time `json:"moved_at,omitzero"`
	Summary Summary   `json:"summary,omitzero"`
	Started bool      `json:"started,omitempty"` // the origin has been at the destination
	Format  int       `json:"format"`
}

// Moved reports whether the origin is at the destination.
func (s State) Moved() bool { return !s.MovedAt.IsZero() }

// ReadState returns the state in a data folder, a zero one if there is none.
func ReadState(dataDir string) (s State, err error) {
	const op = "origin/transfer/migrate.ReadState"
	raw, err := os.ReadFile(filepath.Join(dataDir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return s, fault.As(op, fault.Unavailable, err)
	}
	if err := json.Unmarshal(raw, &s); err != nil {
		return s, fault.New(op, fault.Corrupt, "%s: %w", stateFile, err)
	}
	return s, compat.Check(stateFile, s.Format, compat.First)
}

func (s State) write(dataDir string) error {
	s.Format = compat.First
	raw, err := json.Marshal(s)
	if err != nil {
		return fault.Wrap("origin/transfer/migrate.write", err)
	}
	return conf.WriteSecret(filepath.Join(dataDir, stateFile), raw)
}

// begin returns the state of a move that begins or continues.
func begin(dataDir string) (State, error) {
	s, err := ReadState(dataDir)
	if err != nil {
		return s, err
	}
	if s.Moved() {
		return s, fault.New("origin/transfer/migrate.begin", fault.Conflict, "this origin already moved on %s", s.MovedAt.Format(time.DateTime))
	}
	if s.ID == "" {
		s.ID = rand.Text()
	}
	return s, nil
}

// Settings applies the target of a finished move to the configuration of its origin, which may not have it yet.
func Settings(c *conf.Config) error {
	s, err := ReadState(c.Node.DataDir)
	if err != nil || !s.Moved() || c.Origin.DatabaseFile != "" {
		return err
	}
	s.Target.Apply(c)
	return c.Validate()
}
