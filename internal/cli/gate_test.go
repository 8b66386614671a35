package cli

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSetGatePrintsWarnings(t *testing.T) {
	s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, `{"exact":true,"public":true,"warnings":[{"field":"","detail":"the contracts were not checked"}]}`)
	}))
	defer s.Close()
	dir := t.TempDir()
	gate, ca := filepath.Join(dir, "gate.json"), filepath.Join(dir, "ca.pem")
	for file, b := range map[string][]byte{gate: []byte(`{"public":true}`), ca: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})} {
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var out, errs bytes.Buffer
	code := Run(t.Context(), Deps{Out: &out, Err: &errs, Environ: []string{"STREAMGATE_TOKEN=t", "STREAMGATE_CA=" + ca}}, []string{"gate", "set", "v", gate, "--server", s.URL})
	if code != ExitDone || errs.String() != "warning: the contracts were not checked\n" {
		t.Errorf("%d: %s", code, errs.String())
	}
}

func TestGateFileMayHaveAnyTextEncoding(t *testing.T) {
	const gate = `{"public":true}`
	wide := func(first string, low, high int) string {
		out := []byte(first)
		for i := range len(gate) {
			pair := [2]byte{}
			pair[low], pair[high] = gate[i], 0
			out = append(out, pair[:]...)
		}
		return string(out)
	}
	for name, text := range map[string]string{
		"plain": gate, "byte order mark": "\uFEFF" + gate, "Windows line endings": gate + "\r\n",
		"UTF-16, little endian": wide("\xff\xfe", 0, 1), "UTF-16, big endian": wide("\xfe\xff", 1, 0),
	} {
		file, got := filepath.Join(t.TempDir(), "gate.json"), ""
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		code, _, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			b, _ := io.ReadAll(r.Body)
			got = string(b)
			fmt.Fprint(w, gate)
		}, "gate", "set", "v1", file)
		if code != ExitDone || got != gate {
			t.Errorf("%s: exit %d, sent %q, %s", name, code, got, errs)
		}
	}
	if code, _, errs := call(t, nil, "gate", "explain", "hd2k4", "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266"); code != ExitUsage || !strings.Contains(errs, "--video hd2k4") {
		t.Errorf("a video id instead of a file: exit %d, %s", code, errs)
	}
}

func TestRejectedGateErrorsNameFileAndLine(t *testing.T) {
	refuse := func(field string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusBadRequest)
			_, _ = io.WriteString(w, `{"type":"https://x/problems/invalid","status":400,"detail":"found \"moon\", want a chain","field":"`+field+`"}`)
		}
	}
	file := saved(t, "gate.json", "{\n\"erc721\": {\n  \"chain\": \"moon\"}}")
	for _, tc := range []struct {
		field string
		args  []string
		want  string
	}{
		{"/erc721/chain", []string{"gate", "set", "v", file}, "streamgate: " + file + ", line 3, /erc721/chain: found \"moon\", want a chain\n"},
		{"/gate/erc721/chain", []string{"gate", "explain", file, one}, "streamgate: " + file + ", line 3, /erc721/chain: found \"moon\", want a chain\n"},
		{"/gate/erc721/chain", []string{"gate", "decide", file, saved(t, "w", one)}, "streamgate: " + file + ", line 3, /erc721/chain: found \"moon\", want a chain\n"},
		{"/erc721/contract", []string{"gate", "set", "v", file}, "streamgate: " + file + ", line 2, /erc721/contract: found \"moon\", want a chain\n"}, // a missing field
		{"", []string{"gate", "set", "v", file}, "streamgate: " + file + ": found \"moon\", want a chain\n"},
		{"/wallet", []string{"gate", "explain", file, "0x1"}, "streamgate: /wallet: found \"moon\", want a chain\n"},
	} {
		if code, _, errs := call(t, refuse(tc.field), tc.args...); code != ExitFailed || errs != tc.want {
			t.Errorf("%v: %d %s", tc.args, code, errs)
		}
	}
	nothing := saved(t, "gate.json", "\ufeff\r\n")
	if code, _, errs := call(t, http.NotFound, "gate", "set", "v", nothing); code != ExitUsage || !strings.Contains(errs, nothing+" is empty, want a gate") {
		t.Errorf("%d %s", code, errs)
	}
	comma := saved(t, "gate.json", "{\"allow\": [\n\""+one+"\",\n]}")
	if code, _, errs := call(t, http.NotFound, "gate", "set", "v", comma); code != ExitUsage || !strings.Contains(errs, comma+", line 2, column 45: there is a comma before the closing ]") {
		t.Errorf("%d %s", code, errs)
	}
}
