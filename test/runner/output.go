package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

const module = "github.com/streamgate/streamgate/"

// verdict matches the line with which `go test`, or the spec reporter of `node --test`, ends a top-level test.
var verdict = regexp.MustCompile(`^(--- PASS:|--- FAIL:|✔|✖) (.+) \(([\d.]+m?s)\)\n`)

type testTime struct {
	Name string
	Took time.Duration
}

// output reads what a step prints, and collects its tests. It turns the events of `go test -json` back into text,
// and shows of those only what concerns a package or a failed test.
type output struct {
	mu       sync.Mutex // guards all fields, and the streams' writers
	log      io.Writer
	held     map[string]map[string][]byte // the text of unfinished tests, by package and test
	passed   []testTime
	failed   []string
	dataRace bool
}

// event is a line of `go test -json`.
type event struct{ Action, Package, Test, Output string }

func newOutput(log io.Writer) *output {
	return &output{log: log, held: map[string]map[string][]byte{}}
}

func (o *output) read(line []byte, shown io.Writer) {
	o.mu.Lock()
	defer o.mu.Unlock()

	var e event
	if json.Unmarshal(line, &e) != nil || e.Action == "" {
		e = event{Action: "output", Output: string(line)}
	}
	fmt.Fprint(o.log, e.Output)
	o.collect(e)

	if o.held[e.Package] == nil {
		o.held[e.Package] = map[string][]byte{}
	}
	held := o.held[e.Package]
	isNoise := e.Package != "" && (e.Output == "PASS\n" || strings.HasPrefix(e.Output, "=== "))

	switch {
	case isNoise:
	case e.Action == "pass" || e.Action == "skip":
		delete(held, e.Test)
	case e.Action == "fail" && e.Test != "":
		fmt.Fprintf(shown, "%s", held[e.Test])
		delete(held, e.Test)
	case e.Action == "fail": // after a panic or a timeout, tests stay unfinished
		for _, test := range slices.Sorted(maps.Keys(held)) {
			fmt.Fprintf(shown, "%s", held[test])
		}
		clear(held)
	case e.Test != "":
		held[e.Test] = append(held[e.Test], e.Output...)
	default:
		fmt.Fprint(shown, e.Output)
	}
}

func (o *output) collect(e event) {
	if strings.Contains(e.Output, "WARNING: DATA RACE") {
		o.dataRace = true
	}

	// Go repeats the output of a cached result, with its times.
	pkg := strings.TrimPrefix(e.Package, module)
	if e.Package != "" && e.Test == "" && strings.Contains(e.Output, "\t(cached)") {
		o.passed = slices.DeleteFunc(o.passed, func(t testTime) bool { return strings.HasPrefix(t.Name, pkg+" ") })
	}

	match := verdict.FindStringSubmatch(e.Output)
	if match == nil || strings.Contains(e.Test, "/") {
		return
	}
	name := strings.TrimSpace(pkg + " " + match[2])
	if match[1] == "--- PASS:" || match[1] == "✔" {
		took, _ := time.ParseDuration(match[3]) // zero only keeps it from the list of the slowest
		o.passed = append(o.passed, testTime{name, took})
	} else if !slices.Contains(o.failed, name) { // Node repeats its failures at the end
		o.failed = append(o.failed, name)
	}
}

// stream is a step's standard output or standard error.
type stream struct {
	output  *output
	shown   io.Writer
	partial []byte // an unfinished line
}

func (o *output) stream(shown io.Writer) *stream { return &stream{output: o, shown: shown} }

func (s *stream) Write(p []byte) (int, error) {
	for line := range bytes.Lines(p) {
		s.partial = append(s.partial, line...)
		if bytes.HasSuffix(line, []byte("\n")) {
			s.flush()
		}
	}
	return len(p), nil
}

func (s *stream) flush() {
	s.output.read(s.partial, s.shown)
	s.partial = s.partial[:0]
}
