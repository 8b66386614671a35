package caption

import (
	"os"
	"testing"

	"github.com/streamgate/streamgate/origin/media/sandbox"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}
