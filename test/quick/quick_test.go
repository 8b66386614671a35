// Package quick tests run.sh, the script of `make quick`, in a small repository.
package quick

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

type files map[string]string // an empty text deletes the file

const (
	failing = "package p\n\nimport \"testing\"\n\nfunc TestIt(t *testing.T) { t.Fatal(\"a failing test\") }\n"
	embeds  = "package p\n\nimport _ \"embed\"\n\n//go:embed sql/views.sql\nvar Views string\n"
)

// repository has a good package, and others whose checks fail if they run.
func repository(t *testing.T) string {
	t.Helper()
	tier.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	write(t, dir, files{
		"go.mod":    "module example\n\ngo 1.27\n",
		"good/p.go": embeds, "good/sql/views.sql": "a", "good/use.go": "package p\n\nvar Used = Views\n",
		"bad/p_test.go": failing, "cluster/p_test.go": failing, "origin/api/p_test.go": failing,
		"tool/go.mod": "module example/tool\n\ngo 1.27\n", "tool/p_test.go": failing,
		"web/quick.sh": "#!/bin/sh\necho the pages fail; exit 1\n",
	})
	commit(t, dir)
	return dir
}

func write(t *testing.T, dir string, all files) {
	t.Helper()
	for name, text := range all {
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		if err == nil && text == "" {
			err = os.Remove(path)
		} else if err == nil {
			err = os.WriteFile(path, []byte(text), 0o755)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// shell runs a script without the caller's settings for git and Go, which could name the real repository.
func shell(t *testing.T, dir, script string) (string, error) {
	cmd := exec.CommandContext(t.Context(), "bash", "-c", "unset GOWORK ${!GIT_*}; export GIT_CONFIG_GLOBAL=/dev/null\n"+script)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func commit(t *testing.T, dir string) {
	t.Helper()
	const script = "git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm test"
	if out, err := shell(t, dir, script); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

func wantQuick(t *testing.T, dir, base string, passes bool, says string) {
	t.Helper()
	script, err := os.ReadFile("run.sh")
	if err != nil {
		t.Fatal(err)
	}
	out, err := shell(t, dir, "CLUSTER_TESTS=/cluster BASE="+base+"\n"+string(script))
	if (err == nil) != passes || !strings.Contains(out, says) {
		t.Errorf("ended with %v, want success: %t, and %q in:\n%s", err, passes, says, out)
	}
}

func TestOnlyWhatHasChangedIsChecked(t *testing.T) {
	const vetFinding = "package p\n\nfunc F(a int) { a = a }\n"
	for name, c := range map[string]struct {
		change files
		passes bool
		says   string
	}{
		"nothing":                 {nil, true, "nothing has changed"},
		"an unformatted file":     {files{"good/a ä.go": "package   p\n"}, true, "formatted good/a ä.go"},
		"a syntax error":          {files{"good/use.go": "package p\nvar"}, false, "good/use.go:2"},
		"a type error":            {files{"good/use.go": "package p\nvar N int = Views"}, false, "cannot use Views"},
		"an untracked test":       {files{"new/p_test.go": failing}, false, "a failing test"},
		"a deleted file":          {files{"good/p.go": ""}, false, "undefined: Views"},
		"a deleted package":       {files{"bad/p_test.go": ""}, true, "passed"},
		"an embedded file":        {files{"good/sql/views.sql": "b"}, true, "example/good"},
		"test data":               {files{"bad/testdata/x/in.go": "no Go"}, false, "a failing test"},
		"tested by its parent":    {files{"origin/api/shop/p.go": "package p\n"}, false, "a failing test"},
		"another module":          {files{"tool/p.go": "package p\n"}, false, "a failing test"},
		"a cluster test":          {files{"cluster/p.go": "package p\n"}, true, "passed"},
		"a finding of vet in one": {files{"cluster/p.go": vetFinding}, false, "self-assignment"},
		"a page":                  {files{"web/player/a.css": "a {}"}, false, "the pages fail"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := repository(t)
			write(t, dir, c.change)
			wantQuick(t, dir, "", c.passes, c.says)
		})
	}
}

func TestBaseIncludesLaterCommits(t *testing.T) {
	dir := repository(t)
	write(t, dir, files{"good/p_test.go": failing})
	commit(t, dir)
	wantQuick(t, dir, "HEAD", true, "nothing has changed")
	wantQuick(t, dir, "HEAD~1", false, "a failing test")
	wantQuick(t, dir, "mian", false, "BASE=mian is not a commit")
}
