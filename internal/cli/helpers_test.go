package cli

import (
	"bytes"
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

// Two wallets.
const one, two = "0x5FbDB2315678afecb367f032d93F642f64180aa3", "0x0000000000000000000000000000000000000001"

// call runs a command line against an origin whose handler is answer.
func call(t *testing.T, answer http.HandlerFunc, args ...string) (code int, out, errs string) {
	t.Helper()
	return callWith(t, nil, answer, args...)
}

// callWith is call at a terminal, unless keyboard is nil.
func callWith(t *testing.T, keyboard io.Reader, answer http.HandlerFunc, args ...string) (code int, out, errs string) {
	t.Helper()
	s := httptest.NewUnstartedServer(answer)
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.StartTLS()
	defer s.Close()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	var stdout, stderr bytes.Buffer
	code = Run(t.Context(), Deps{Out: &stdout, Err: &stderr, Keyboard: keyboard}, append(args, "--server", s.URL, "--ca", ca))
	return code, stdout.String(), stderr.String()
}

// saved writes a temporary file and returns its path.
func saved(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// utf16le encodes ASCII text as Windows does.
func utf16le(text string) string {
	out := "\xff\xfe"
	for _, c := range []byte(text) {
		out += string([]byte{c, 0})
	}
	return out
}
