package cli

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func TestMessagesLeaveOutFunctionNames(t *testing.T) {
	inner := fault.New("chain/x.Y", fault.Unavailable, "no answer")
	for want, err := range map[string]error{
		"no answer":         fault.Wrap("a", fault.Wrap("b.C", inner)),
		"line 3: no answer": fmt.Errorf("line 3: %w", inner),
		"x: no answer":      kit.Usagef("x: %w", inner),
		"host: refused":     fault.Wrap("a", fault.New("", fault.Invalid, "host: refused")),
		"plain":             fmt.Errorf("plain"),
	} {
		if got := message(err); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestFailedCallsSayWhatToDo(t *testing.T) {
	s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/problem+json")
		w.WriteHeader(http.StatusUnauthorized)
		_, _ = w.Write([]byte(`{"status":401,"detail":"send the API token"}`))
	}))
	defer s.Close()
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	ca := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	other, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for want, args := range map[string][]string{
		"unset --ca":                             {"chain", "list", "--server", s.URL, "--ca", other.CAFile()},
		"--token-file":                           {"chain", "list", "--server", s.URL, "--ca", ca},
		"set --ca":                               {"chain", "list", "--server", s.URL},
		"start an origin there, or set --server": {"chain", "list", "--server", "https://localhost:1"},
	} {
		var out, errs bytes.Buffer
		if code := Run(t.Context(), Deps{Out: &out, Err: &errs}, args); code != ExitFailed || !strings.Contains(errs.String(), want) {
			t.Errorf("%v: %d %s", args, code, errs.String())
		}
	}
}
