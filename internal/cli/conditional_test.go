package cli

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

func TestCommandsThatReadBeforeTheyWriteSendTheETag(t *testing.T) {
	chapters := filepath.Join(t.TempDir(), "chapters.txt")
	if err := os.WriteFile(chapters, []byte("0:00 Welcome\n0:05 Knots\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	origin := func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodGet:
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("ETag", `"read"`)
			fmt.Fprint(w, `{"id":"v1","manifest":{"duration":20000000000}}`)
		case r.Header.Get("If-Match") == `"read"`:
			fault.WriteProblem(w, fault.ProblemOf(fault.New("test", fault.Changed, "it has changed")))
		default:
			fmt.Fprint(w, `{}`)
		}
	}

	for _, args := range []string{
		"video trim v1 --from 2",
		"video trailer v1 --first 5s",
		"video undo v1",
		"video chapters v1 " + chapters,
		"video set v1 --chapters " + chapters,
		"video sites v1 --add https://a.example",
		"video sites --all --add https://a.example",
		"video offer v1 --url https://a.example",
		"series offer s1 --url https://a.example",
	} {
		code, _, said := call(t, origin, strings.Fields(args)...)
		if code != ExitFailed || !strings.Contains(said, "it has changed") {
			t.Errorf("%s: exit %d, %s", args, code, said)
		}
	}
}
