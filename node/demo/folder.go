package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/filelock"
)

const (
	stateFile   = "demo-state.json"
	stateFormat = 1
	// leftoversWithin bounds the wait for the processes of a demo that was killed. They stop by themselves.
	leftoversWithin = 30 * time.Second
)

// state is what the demo needs to continue from its folder. The nodes and the chain keep their own data.
type state struct {
	Format int `json:"format"`
	// Ready is false until the first start has been completed.
	Ready    bool           `json:"ready"`
	Config   configInputs   `json:"config"`
	Operator string         `json:"operator_key"` // deployed the contracts
	Wallets  []wallet       `json:"wallets"`
	Contract model.Address  `json:"contract"`
	Registry model.Address  `json:"registry"`
	Series   model.SeriesID `json:"series,omitempty"`
	Show     *show          `json:"show,omitempty"`
	Videos   []video        `json:"videos"`
	// EpisodesLeft are still to be published. Unfinished is the one that has been uploaded.
	EpisodesLeft int           `json:"episodes_left,omitempty"`
	Unfinished   model.VideoID `json:"unfinished,omitempty"`
}

// configInputs is what the nodes' configuration files were written from.
type configInputs struct {
	Dir      string `json:"dir"`
	Ports    int    `json:"ports"`
	LogLevel string `json:"log_level"`
}

// folder is the demo's data folder, which it holds a lock on.
type folder struct {
	dir    string
	unlock func()
	state  state
}

// openFolder locks a folder and reads its state. It makes the folder if necessary: a temporary one if dir is empty.
func openFolder(dir string) (f folder, err error) {
	if dir == "" {
		dir, err = os.MkdirTemp("", "streamgate-demo-")
	} else if dir, err = filepath.Abs(dir); err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err != nil {
		return f, err
	}
	unlock, busy := filelock.Try(dir)
	if f = (folder{dir: dir, unlock: unlock}); busy {
		err = fmt.Errorf("%s is in use by a running demo: stop that one, or choose another folder with --data", dir)
	} else {
		err = f.read()
	}
	if err != nil {
		unlock()
	}
	return f, err
}

func (f *folder) path(names ...string) string { return filepath.Join(f.dir, filepath.Join(names...)) }

func (f *folder) read() error {
	const advice = "delete that folder, or choose another with --data"
	b, err := os.ReadFile(f.path(stateFile))
	if errors.Is(err, os.ErrNotExist) {
		if _, err := os.Stat(f.path("secrets", "demo.json")); err == nil {
			return fmt.Errorf("%s holds a demo of an older release, which did not save its chain and cannot be continued: %s", f.dir, advice)
		}
		for _, name := range ownNames() {
			if _, err := os.Lstat(f.path(name)); err == nil {
				return fmt.Errorf("%s is in the way of the demo's own files: choose an empty folder with --data", f.path(name))
			}
		}
		return nil
	}
	if err != nil {
		return err
	}
	err = json.Unmarshal(b, &f.state)
	switch {
	case f.state.Format > stateFormat:
		return fmt.Errorf("%s holds a demo of a newer release: use that release, or choose another folder with --data", f.dir)
	case err != nil || f.state.Format != stateFormat:
		return fmt.Errorf("%s is damaged: %s", f.path(stateFile), advice)
	}
	for _, name := range []string{"secrets", "chain", string(newLayout(0).origin().name)} {
		if _, err := os.Stat(f.path(name)); err != nil && f.state.Ready {
			return fmt.Errorf("the demo in %s cannot be continued without its %q: %s", f.dir, name, advice)
		}
	}
	return nil
}

// ownNames lists the files and folders that the demo replaces.
func ownNames() []string {
	names := []string{"secrets", "chain", filmsFolder}
	for _, n := range newLayout(0).nodes {
		names = append(names, string(n.name), string(n.name)+".yaml")
	}
	return names
}

// prepare claims the folder. It removes what an interrupted first start left, which nobody has used.
func (f *folder) prepare() error {
	if !f.state.Ready {
		for _, name := range ownNames() {
			if err := os.RemoveAll(f.path(name)); err != nil {
				return err
			}
		}
		f.state = state{Format: stateFormat}
		if err := f.save(); err != nil {
			return err
		}
	}
	return os.MkdirAll(f.path("logs"), 0o700)
}

func (f *folder) save() error {
	b, err := json.MarshalIndent(f.state, "", "  ")
	if err != nil {
		return err
	}
	return conf.WriteSecret(f.path(stateFile), b)
}

// awaitLeftovers waits until the nodes and the chain of an earlier demo have released their data.
func (f *folder) awaitLeftovers(ctx context.Context) error {
	locks := []string{f.path("chain", "geth", "LOCK")}
	for _, n := range newLayout(0).nodes {
		locks = append(locks, f.path(string(n.name)))
	}
	ctx, cancel := context.WithTimeoutCause(ctx, leftoversWithin,
		fmt.Errorf("%s is in use by a node or a dev chain: stop that process, or choose another folder with --data", f.dir))
	defer cancel()
	return poll(ctx, func() (bool, error) {
		return !slices.ContainsFunc(locks, func(path string) bool {
			unlock, busy := filelock.Try(path)
			unlock()
			return busy
		}), nil
	})
}
