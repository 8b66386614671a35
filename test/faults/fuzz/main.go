// Command fuzz runs every fuzz target of the named packages for a while, each in its own process. It fails
// if an input crashes a target or needs too much memory, because input from strangers must not
// exhaust a node.
package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	// workers per target.
	workers = 2
	// memLimit is the heap limit of a worker, maxRSS the limit of its resident set, including the
	// engine's 100 MiB of shared memory.
	memLimit = "512MiB"
	maxRSS   = 1 << 30
	// minimize limits the attempts to shorten an input that reaches new code. The engine's own
	// limit is a minute per input, which would use up a target's whole time.
	minimize = "200x"
	// leastASecond is the minimum number of executions for a meaningful run.
	leastASecond = 20
	// grace is the additional time for a target to start and to save its findings.
	grace = 2 * time.Minute
)

// target is a fuzz test and the directory of its package.
type target struct{ folder, name string }

func main() {
	each := flag.Duration("t", time.Minute, "time per target")
	only := flag.String("only", ".", "only targets whose package and name match this regular expression")
	list := flag.Bool("list", false, "print the packages that have such targets, and run nothing")
	flag.Parse()
	packages := flag.Args()
	if len(packages) == 0 {
		packages = []string{"./..."}
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	targets, err := find(ctx, packages, *only)
	switch {
	case err != nil:
	case *list:
		printPackages(targets)
	default:
		err = run(ctx, targets, *each)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "fuzz:", err)
		os.Exit(1)
	}
}

func printPackages(targets []target) {
	var folders []string
	for _, t := range targets {
		folders = append(folders, t.folder)
	}
	fmt.Println(strings.Join(slices.Compact(folders), "\n"))
}

func run(ctx context.Context, targets []target, each time.Duration) error {
	dir, err := os.MkdirTemp("", "streamgate-fuzz-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a leftover in the temporary directory does no harm
	fmt.Printf("%d fuzz targets, %v each\n", len(targets), each)
	var failed []string
	built := ""
	for _, t := range targets {
		binary := filepath.Join(dir, "test")
		if t.folder != built {
			out, err := exec.CommandContext(ctx, "go", "test", "-c", "-fuzz", ".", "-o", binary, t.folder).CombinedOutput()
			if err != nil {
				return fmt.Errorf("%s: %w\n%s", t.folder, err, out)
			}
			built = t.folder
		}
		if err := fuzz(ctx, binary, dir, t, each); err != nil {
			failed = append(failed, t.name)
			fmt.Printf("%s %s: %v\n", t.folder, t.name, err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	if len(failed) > 0 {
		return fmt.Errorf("%d targets failed: %s", len(failed), strings.Join(failed, ", "))
	}
	return nil
}

// find lists the fuzz targets of the packages whose folder and name match a regular expression.
func find(ctx context.Context, packages []string, only string) ([]target, error) {
	match, err := regexp.Compile(only)
	if err != nil {
		return nil, err
	}
	const testFiles = "{{$d := .Dir}}{{range .TestGoFiles}}{{$d}}/{{.}}\n{{end}}{{range .XTestGoFiles}}{{$d}}/{{.}}\n{{end}}"
	out, err := exec.CommandContext(ctx, "go", append([]string{"list", "-f", testFiles}, packages...)...).Output()
	if err != nil {
		return nil, err
	}
	here, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	var all []target
	declared := regexp.MustCompile(`(?m)^func (Fuzz\w+)\(`)
	for file := range strings.FieldsSeq(string(out)) {
		source, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		folder, err := filepath.Rel(here, filepath.Dir(file))
		if err != nil {
			return nil, err
		}
		for _, m := range declared.FindAllSubmatch(source, -1) {
			t := target{"./" + folder, string(m[1])}
			if match.MatchString(t.folder + " " + t.name) {
				all = append(all, t)
			}
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("no target matches %q", only)
	}
	return all, nil
}

// fuzz runs one target.
func fuzz(ctx context.Context, binary, dir string, t target, each time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, each+grace)
	defer cancel()
	cmd := exec.CommandContext(ctx, binary, "-test.run", "^$", "-test.fuzz", "^"+t.name+"$", "-test.fuzztime", each.String(),
		"-test.fuzzminimizetime", minimize, "-test.fuzzcachedir", filepath.Join(dir, "cache"), "-test.parallel", strconv.Itoa(workers))
	cmd.Dir = t.folder // the directory of testdata, where failing inputs are written
	cmd.Env = append(os.Environ(), "GOMEMLIMIT="+memLimit)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%w\n%s", err, out.Bytes())
	}
	usage, ok := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	if !ok {
		return errors.New("the memory usage was not reported")
	}
	rss := usage.Maxrss * 1024 // of the largest process, including workers
	if rss > maxRSS {
		return fmt.Errorf("used %d MiB, limit %d", rss>>20, maxRSS>>20)
	}
	tried := executions(&out)
	fmt.Printf("%s %s: %d executions, %d MiB\n", t.folder, t.name, tried, rss>>20)
	if least := int(each.Seconds() * leastASecond); tried < least {
		return fmt.Errorf("only %d executions, want at least %d", tried, least)
	}
	return nil
}

// executions returns the last count printed by the engine.
func executions(out io.Reader) (count int) {
	said := regexp.MustCompile(`execs: (\d+)`)
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if m := said.FindStringSubmatch(lines.Text()); m != nil {
			count, _ = strconv.Atoi(m[1]) // digits
		}
	}
	return count
}
