package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// readOutputOf runs a tool that fails in a folder with some files.
func readOutputOf(t *testing.T, files map[string]string, command ...string) (out *output, shown, log string) {
	tier.Slow(t)
	tier.Needs(t, command[0])
	t.Parallel()

	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "GOWORK=off")
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	var screen, file strings.Builder
	out = newOutput(&file)
	cmd.Stdout = out.stream(&screen)
	if cmd.Run() == nil {
		t.Fatalf("%v passed", command)
	}
	return out, screen.String(), file.String()
}

func wantTests(t *testing.T, out *output, good, bad string) {
	t.Helper()
	if len(out.passed) != 1 || out.passed[0].Name != good || !slices.Equal(out.failed, []string{bad}) {
		t.Errorf("passed %v and failed %v, want %s and %s", out.passed, out.failed, good, bad)
	}
}

func TestOfGoTestsOnlyFailuresAndCrashesAreShown(t *testing.T) {
	const tests = `package p
		import "testing"
		func TestGood(t *testing.T)  { t.Run("sub", func(t *testing.T) { t.Log("chatter") }) }
		func TestBad(t *testing.T)   { t.Run("sub", func(t *testing.T) { t.Error("the reason") }) }
		func TestCrash(t *testing.T) { go func() { panic("the crash") }(); select {} }`
	files := map[string]string{"go.mod": "module p", "p_test.go": tests}
	out, shown, log := readOutputOf(t, files, "go", "test", "-vet=off", "-json", ".")

	wantTests(t, out, "p TestGood", "p TestBad")
	for text, isShown := range map[string]bool{"chatter": false, "the reason": true, "the crash": true, "FAIL\tp": true} {
		if strings.Contains(shown, text) != isShown || !strings.Contains(log, text) {
			t.Errorf("want %q in the log, and shown: %t. Shown:\n%s\nLog:\n%s", text, isShown, shown, log)
		}
	}
}

func TestACompileErrorIsShown(t *testing.T) {
	files := map[string]string{"go.mod": "module p", "p_test.go": "package p; var _ = missing"}
	_, shown, _ := readOutputOf(t, files, "go", "test", "-json", ".")
	if !strings.Contains(shown, "undefined: missing") {
		t.Errorf("shown:\n%s", shown)
	}
}

func TestNodeTestsAreCollected(t *testing.T) {
	const tests = `import { test } from 'node:test';
		test('a good one (really)', () => {});
		test('a bad one', () => { throw new Error('the reason'); });`
	out, _, _ := readOutputOf(t, map[string]string{"a.mjs": tests}, "node", "--test-reporter=spec", "a.mjs")
	wantTests(t, out, "a good one (really)", "a bad one")
}
