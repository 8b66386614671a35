package variant

import (
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

func TestEditsStillFitTheSource(t *testing.T) {
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := writeOverlay(root, t.TempDir(), []Edit{Exits(), Hangs(), Formats(3, 3, 3)}); err != nil {
		t.Error(err)
	}
	if _, err := writeOverlay(root, t.TempDir(), []Edit{{File: "run.go", Old: "no such text"}}); err == nil {
		t.Error("an edit that changes nothing would build a good release")
	}
}
