package cli

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

var misspeltWeight = []string{"STREAMGATE_EDGE_WIEGHT=10"}

func TestHangupAsksEveryKindOfNodeToReload(t *testing.T) {
	example, err := os.ReadFile("../../deploy/examples/edge.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"serve --config DIR/streamgate.yaml", "join --serve --data DIR", "cluster init --serve --data DIR"} {
		file := saved(t, "streamgate.yaml", string(example))
		var next conf.Config
		var source conf.Source
		d := Deps{Out: io.Discard, Err: t.Output(), Environ: misspeltWeight, Serve: func(ctx context.Context, _ conf.Config) (err error) {
			source = conf.SourceOf(ctx)
			if err := conf.Edit(file, conf.Setting{Path: "log.level", Value: "debug"}); err != nil {
				return err
			}
			if err := syscall.Kill(os.Getpid(), syscall.SIGHUP); err != nil {
				return err
			}
			<-source.Reload
			next, err = source.Read()
			return err
		}}
		d.Init = func(context.Context, InitOptions) (NewNode, error) { return NewNode{}, os.ErrExist }
		if code := Run(t.Context(), d, strings.Fields(strings.Replace(line, "DIR", filepath.Dir(file), 1))); code != ExitDone || next.Log.Level != "debug" || len(source.Warnings) != 1 {
			t.Errorf("%s: exit code %d, level %q, warnings %q", line, code, next.Log.Level, source.Warnings)
		}
	}
}

func TestCommandsWarnOnceOfAMisspeltVariable(t *testing.T) {
	for _, command := range []string{"version", "doctor"} {
		var out strings.Builder
		Run(t.Context(), Deps{Out: &out, Err: &out, Environ: misspeltWeight, Doctor: func(context.Context, conf.Config) []Finding { return nil }}, []string{command})
		if strings.Count(out.String(), "Did you mean STREAMGATE_EDGE_WEIGHT") != 1 {
			t.Errorf("%s: %s", command, &out)
		}
	}
}

func TestSizeFlagExplainsAnAmbiguousUnit(t *testing.T) {
	var out strings.Builder
	if code := Run(t.Context(), Deps{Out: &out, Err: &out}, strings.Fields("video upload-link T --max-bytes 2G")); code != ExitUsage || !strings.Contains(out.String(), "want 2GiB") {
		t.Errorf("exit code %d: %s", code, &out)
	}
}
