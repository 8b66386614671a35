// Package quic tests the script that gives quic-go the hook for a congestion controller.
package quic

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// inCheckout runs a script in a copy of what the workspace is made from. The paths have spaces, and the empty cache is
// within a git repository, as some home folders are.
func inCheckout(t *testing.T, script string) (string, error) {
	tier.Slow(t)
	const prepare = `unset ${!GIT_*}
		git init --quiet "$1"
		mkdir -p "$1/a clone/deploy"
		cp ../../go.mod ../../go.sum "$1/a clone"
		cp -R ../quic "$1/a clone/deploy"
		cd "$1/a clone"
	`

	home := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "bash", "-ec", prepare+script, "bash", home)
	cmd.Env = append(os.Environ(), "STREAMGATE_TOOLS="+filepath.Join(home, "a cache"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestConcurrentBuildsGetTheHook(t *testing.T) {
	out, err := inCheckout(t, `deploy/quic/workspace.sh &
		export GOWORK=$(deploy/quic/workspace.sh)
		wait $!
		ls "$(go list -m -f '{{.Dir}}' github.com/quic-go/quic-go)"`)
	if err != nil || !strings.Contains(out, "congestion_controller.go") {
		t.Errorf("%v: %s", err, out)
	}
}

func TestHookThatDoesNotFitFailsEveryBuild(t *testing.T) {
	out, err := inCheckout(t, `sed -i s/NewRenoSender/NewOtherSender/ deploy/quic/hook.patch
		deploy/quic/workspace.sh || deploy/quic/workspace.sh`)
	if err == nil || strings.Count(out, "does not fit quic-go v") != 2 {
		t.Errorf("%v: %s", err, out)
	}
}
