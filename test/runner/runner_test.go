package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
)

// TestMain lets the test program stand in for the runner.
func TestMain(m *testing.M) {
	if os.Getenv("IS_RUNNER") != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

// project is a repository with a table. Its scripts leave their traces in the ignored folder out.
type project struct {
	*testing.T
	dir string
}

func newProject(t *testing.T, table string) project {
	t.Parallel()
	p := project{t, t.TempDir()}
	p.write(".gitignore", "/out\n/test/artifacts\n")
	p.write("out/ran", "")
	p.write(tableFile, "groups: [{name: test}]\n"+table)
	p.shell("git init -q && git add -A && " + commit)
	return p
}

const commit = "git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m test"

func (p project) write(name, text string) {
	p.Helper()
	path := filepath.Join(p.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		p.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		p.Fatal(err)
	}
}

// command has none of the caller's settings, which could name the real repository or change the runner.
func (p project) command(script string) *exec.Cmd {
	cmd := exec.CommandContext(p.Context(), "bash", "-c", script)
	cmd.Dir = p.dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "IS_RUNNER=yes", "runner=" + os.Args[0]}
	return cmd
}

func (p project) shell(script string) string {
	p.Helper()
	out, err := p.command(script).CombinedOutput()
	if err != nil {
		p.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// want runs a script, and checks what the steps have appended to out/ran, and that the output has each pattern.
func (p project) want(script, ran string, patterns ...string) {
	p.Helper()
	out := p.shell(script)
	if got := p.shell("xargs <out/ran; >out/ran"); got != ran+"\n" {
		p.Errorf("%s ran %q, want %q", script, got, ran)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(out) {
			p.Errorf("%s: no %q in:\n%s", script, pattern, out)
		}
	}
}

const badAndGood = `
suites:
- {name: bad, tier: test, once: true, run: 'echo bad >>out/ran; echo the reason; test -e out/mended'}
- {name: good, tier: test, run: 'echo good $RUN >>out/ran'}
`

func TestARunContinuesAfterAFailureAndResumesUntilAllHavePassed(t *testing.T) {
	p := newProject(t, badAndGood)
	p.want("! $runner test", "bad good", "the reason", `bad +\d+:\d\d +\d+:\d\d +FAILED`, "1 passed, 1 failed")
	p.want("! $runner test", "bad", "good .* passed earlier")
	p.want("touch out/mended; $runner test", "bad", "2 passed, 0 failed")
	p.want("$runner test", "bad good")
}

func TestAPassDoesNotCountAfterAChange(t *testing.T) {
	for name, change := range map[string]string{
		"a commit":          commit,
		"an edit":           "echo x >>.gitignore",
		"an untracked file": "echo 2 >notes",
		"a variable":        "export RUN=",
		"another program":   "export STREAMGATE_BIN=other",
		"no times":          "export TIMED=no",
		"a request":         "export RESUME=no",
		"damaged progress":  "truncate -s 20 test/artifacts/runs/test/progress.json",
		"no repository":     "rm -rf .git",
	} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, badAndGood)
			p.want("echo 1 >notes; ! $runner test", "bad good")
			p.want(change+"; ! $runner test", "bad good")
		})
	}
}

func TestAPassOnRetryIsAFlakeButADataRaceIsFinal(t *testing.T) {
	p := newProject(t, `
suites:
- {name: flaky, tier: test, run: 'echo x >>out/ran; echo "$SAY"; test $(wc -l <out/ran) = 2'}
- {name: broken, tier: test, run: 'echo x >>out/ran; kill -9 $$'}
`)
	p.want("SAY='--- FAIL: TestIt (0.10s)' $runner flaky", "x x", "FLAKE: flaky passed only on retry\n  TestIt\n")
	p.want("! RETRY=no $runner flaky", "x", "FAILED: flaky")
	p.want("! SAY='WARNING: DATA RACE' $runner flaky", "x", "FAILED: flaky")
	p.want("! $runner broken", "x x", "FAILED: broken")
}

func TestATaskRunsOnceAndItsFailureStopsOnlyWhatNeedsIt(t *testing.T) {
	p := newProject(t, `
suites:
- {name: files, tier: test, needs: [build], each: echo a b, run: echo $EACH >>out/ran}
- {name: one-file, tier: test, part_of: files, run: echo part >>out/ran}
- {name: blocked, tier: test, needs: [build, tool], run: echo blocked >>out/ran}
tasks:
- {name: tool, run: 'false'}
- {name: build, run: echo build >>out/ran}
`)
	p.want("! $runner test", "build a b", "blocked .* skipped", "FAILED: tool")
	p.want("$runner one-file", "part")
	p.want("! $runner coffee", "", `no target "coffee"`)
}

func TestStepsShareTheMachineUnlessTheyJudgeTimes(t *testing.T) {
	// The two ends of a pipe finish only if they run together.
	p := newProject(t, `
suites:
- {name: reader, tier: test, machine: shared, run: 'timeout 60 cat out/pipe >>out/ran'}
- {name: timed, tier: test, machine: idle, run: echo timed=$TIMED >>out/ran}
- {name: writer, tier: test, machine: shared, run: 'echo shared=$TIMED | timeout 60 tee out/pipe'}
`)
	p.want("mkfifo out/pipe; JOBS=2 $runner test", "shared=no timed=yes")
	p.want("JOBS=2 TIMED=no $runner test", "timed=no shared=no")
}

func TestStepsOfOneSuiteGetACoreEach(t *testing.T) {
	// If both readers started at once, the writer would get no slot.
	p := newProject(t, `
suites:
- {name: pipe, tier: test, machine: shared, each: echo 1 2, run: 'echo $EACH >>out/ran; timeout 60 cat out/pipe$EACH >>out/ran'}
- {name: writer, tier: test, machine: shared, run: 'echo a >out/pipe1; echo b >out/pipe2'}
`)
	p.want("mkfifo out/pipe1 out/pipe2; GOMAXPROCS=1 JOBS=2 $runner test", "1 a 2 b")
}

func TestFlagsKeepTheirQuotes(t *testing.T) {
	p := newProject(t, `benchmarks: [{name: bench, run: 'printf "<%s>" $FLAGS'}]`)
	p.want(`FLAGS="-only 'a b'" $runner bench 2>/dev/null`, "", "^<-only><a b>$")
}

func TestTheCPUTimeOfAnOrphanCounts(t *testing.T) {
	// The kernel kills the orphan after a second of CPU time, which closes the pipe.
	p := newProject(t, `suites: [{name: spin, tier: test, run: '(ulimit -t 1; while :; do :; done &) | cat'}]`)
	p.want("$runner spin", "", `spin +\S+ +0:0[1-9] +passed`)
}

func TestAnInterruptedRunLeavesNoProcessAndResumes(t *testing.T) {
	p := newProject(t, `
suites:
- {name: first, tier: test, run: echo first >>out/ran}
- name: second
  tier: test
  run: |
    echo second >>out/ran
    [ -e out/mended ] || { setsid -f sh -c 'echo $$ >out/pid; exec sleep 600'; sleep 600; }
- {name: third, tier: test, run: echo third >>out/ran}
`)
	p.want("mkfifo out/pid; $runner test & read pid <out/pid; kill $!; ! wait $! && ! kill -0 $pid",
		"first second", "1 passed, 0 failed, 2 skipped")
	p.want("touch out/mended; $runner test", "second third")
}

func TestMistakesInTheTableAreNamed(t *testing.T) {
	for says, suite := range map[string]string{
		"one of the tiers":     "{name: a, run: ls}",
		"used twice":           "{name: test, tier: test, run: ls}",
		`has "run"`:            "{name: a, tier: test}",
		"field need not found": "{name: a, tier: test, run: ls, need: [b]}",
		"b, which is not a":    "{name: a, tier: test, run: ls, needs: [b]}",
		"b, which does not":    "{name: a, tier: test, run: ls, part_of: b}",
		`machine is "quiet"`:   "{name: a, tier: test, run: ls, machine: quiet}",
		`"echo" lists nothing`: "{name: a, tier: test, run: ls, each: echo}",
	} {
		t.Run(says, func(t *testing.T) { newProject(t, "suites: ["+suite+"]").want("! $runner test", "", says) })
	}
}
