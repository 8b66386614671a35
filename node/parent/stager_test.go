package parent

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/process/handover"
)

func TestInstallingTheRunningReleaseWithdrawsTheStagedOnes(t *testing.T) {
	r := newRig(t, never)
	r.switchTo(release{version: "2"})
	r.awaitVersion("2")
	r.pass()
	if got := r.order(handover.Commit, "2"); got.Error != "" {
		t.Fatal(got.Error)
	}
	r.install(release{version: "1"})
	if s := r.state().Staged; len(s) != 1 || s[0].StagedAt.IsZero() {
		t.Fatalf("after installing the previous release: %+v", s)
	}
	r.write("installed", "\x7fELF, truncated")
	if p := r.state().Staged[0]; !strings.Contains(p.Problem, "Replace "+r.file("installed")+" with") {
		t.Errorf("truncated program: %+v", p)
	}
	r.install(release{version: "2"})
	if s := r.state().Staged; len(s) != 1 || s[0].Version != "1" || !s[0].StagedAt.IsZero() {
		t.Errorf("after installing the running release: %+v", s)
	}
	if got := r.order(handover.Switch, "1"); got.Error != "" {
		t.Errorf("switch to a withdrawn release: %s", got.Error)
	}
}

func TestStagedReleasesAreCheckedAgainWhenTheConfigurationChanges(t *testing.T) {
	r := newRig(t, never)
	r.write("config", "log: {level: warn}")
	r.install(release{version: "2", check: `echo >> "$DIR/checks"; ! grep levle "$DIR/config" >&2 || exit 2`})
	r.state()
	before, _ := os.ReadFile(r.file("checks"))
	r.state()
	if after, _ := os.ReadFile(r.file("checks")); len(before) == 0 || len(after) != len(before) {
		t.Errorf("%d checks, then %d without a change", len(before), len(after))
	}
	r.write("config", "log: {levle: warn}")
	if p := r.state().Staged[0]; !strings.Contains(p.Problem, "levle") {
		t.Errorf("with a typo: %+v", p)
	}
	r.write("config", "log: {level: warn}")
	if p := r.state().Staged[0]; p.Problem != "" {
		t.Errorf("corrected: %+v", p)
	}
}
