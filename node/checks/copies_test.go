package checks

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/node/passive"
)

func TestPassiveCopyFailsOneCheckQuietlyAndSellsNothing(t *testing.T) {
	f := healthy()
	f.restored = []health.Reason{{Code: passive.Code, Says: "it is a trial", Fix: "Activate it"}}
	f.backups, f.cards.Untried = nil, true

	want := map[check.Name]check.State{check.Chain: check.OK, check.Videos: check.OK, check.Nodes: check.Failing,
		check.PayingAccount: check.Warning, check.Cards: check.Warning, check.Mail: check.Warning, check.Backups: check.Off}
	for _, got := range f.withCopies(f.judge()) {
		if got.State != want[got.Name] || !got.Quiet {
			t.Errorf("%+v, want %s", got, want[got.Name])
		}
		if got.Name == check.Nodes && (got.Detail != "it is a trial" || got.Remedy != "activate it") {
			t.Errorf("%+v does not say why", got)
		}
	}
	if f.pauses()[base] == "" {
		t.Error("sales are not paused")
	}
}

func TestSecondCopyAlertsTheOwnersWhileSalesContinue(t *testing.T) {
	f := healthy()
	f.restored = []health.Reason{{Code: passive.RivalCode}}

	for _, got := range f.withCopies(f.judge()) {
		if (got.State == check.Failing) != (got.Name == check.Nodes) || got.Quiet {
			t.Errorf("%+v", got)
		}
	}
	if len(f.pauses()) > 0 {
		t.Errorf("sales are paused: %v", f.pauses())
	}
}
