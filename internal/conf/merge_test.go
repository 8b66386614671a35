package conf_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestRepeatedSectionsAreMerged(t *testing.T) {
	for repeated, once := range map[string]string{
		"origin:\n    mail:\n        from: a\norigin:\n  mail:\n    server: b": "origin: {mail: {from: a, server: b}}",
		"origin:\n  mail: {from: a}\n  mail: {server: b}":                      "origin: {mail: {from: a, server: b}}",
		"edge:\nedge: {addr: a}\nedge:\nedge: {addr: 'a', domains: [b]}":       "edge: {addr: a, domains: [b]}",
		"edge: {memory_bytes: 1024}\nedge: {memory_bytes: 1KiB}":               "edge: {memory_bytes: 1024}",
		"chains: [{id: 1, rpc: [a]}]\nchains: [{id: 2}, {id: 1, quorum: 1}]":   "chains: [{id: 1, rpc: [a], quorum: 1}, {id: 2}]",
		"edge: &x {addr: a}\norigin: *x\nedge: {public_url: b}":                "edge: {addr: a, public_url: b}\norigin: {addr: a}",
	} {
		var got, want conf.Config
		if err := conf.Parse([]byte(once), &want); err != nil {
			t.Fatal(err)
		}
		if err := conf.Parse([]byte(repeated), &got); err != nil || !cmp.Equal(want, got) {
			t.Errorf("%q: %v\n%s", repeated, err, cmp.Diff(want, got))
		}
	}
}

func TestSnippetsThatDoNotFitAreExplained(t *testing.T) {
	for text, want := range map[string]string{
		"edge:\n  addr: a\nedge:\n  addr: b":                       "line 4: edge.addr has a different value in line 2",
		"roles: [edge]\nroles: [origin]":                           "line 2: roles has a different value in line 1",
		"edge: {addr: a}\nedge: b":                                 "line 2: edge has a different value in line 1",
		"chains: [{id: 1, rpc: [a]}]\nchains: [{id: 1, rpc: [b]}]": "line 2: chains[].rpc has a different value in line 1",
		"edge: {addr: a}\nedge: {adr: b}":                          "line 2: unknown setting adr",
		"edge:\n    addr: a\n  http3: false":                       "indents by 4 spaces, but some lines by 2",
	} {
		if err := conf.Parse([]byte(text), &conf.Config{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

func TestEditChangesASettingInEachSectionThatHasIt(t *testing.T) {
	file := filepath.Join(t.TempDir(), "node.yaml")
	if err := os.WriteFile(file, []byte("log:\n  level: a\nlog:\n  level: a\n  format: b\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	err := conf.Edit(file, conf.Setting{Path: "log.level", Value: "c"}, conf.Setting{Path: "log.format"})
	if got, _ := os.ReadFile(file); err != nil || string(got) != "log:\n  level: c\nlog:\n  level: c\n" {
		t.Errorf("%v\n%s", err, got)
	}
}
