package probe_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/recording"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

// bare runs a tool without the sandbox, to test what the whitelists alone prevent.
type bare struct{}

func (bare) Run(ctx context.Context, j sandbox.Job) error {
	args := append([]string{}, j.Args...)
	for i, a := range args {
		if a == sandbox.SourcePath {
			args[i] = j.Source
		}
	}
	cmd := exec.CommandContext(ctx, string(j.Tool), args...)
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = j.Stdout, &said
	if err := cmd.Run(); err != nil {
		return &sandbox.Failure{Tool: j.Tool, Code: cmd.ProcessState.ExitCode(), Stderr: said.String()}
	}
	return nil
}

// usual is the prober of an origin: in the sandbox, with the default limits.
var usual = sync.OnceValues(func() (*probe.Prober, error) {
	box, err := sandbox.New(context.Background(), sandbox.NewMetrics(nil))
	if err != nil {
		return nil, err
	}
	return probe.New(probe.Config{}, box)
})

// prober returns a prober with other limits or, unless the runner is nil, without the sandbox.
func prober(t *testing.T, r probe.Runner, cfg probe.Config) *probe.Prober {
	t.Helper()
	tier.Slow(t)
	tier.Needs(t, "ffprobe")
	p, err := usual()
	if r != nil {
		p, err = probe.New(cfg, r)
	} else if err == nil && cfg != (probe.Config{}) {
		p, err = p.With(cfg)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// made creates a file with ffmpeg. The name is appended to the arguments.
func made(t *testing.T, name, args string) string {
	t.Helper()
	return recording.Make(t, args, map[string]string{name: ""})[name]
}

func text(t *testing.T, name, body string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(body), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

const x264 = " -c:v libx264 -preset ultrafast -pix_fmt yuv420p "
