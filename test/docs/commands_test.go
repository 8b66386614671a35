package docs

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/internal/cli"
)

// command is what `--help` says of a command.
type command struct {
	verbs map[string]*command
	flags []string
}

var (
	helpFlag  = regexp.MustCompile(`(?m)^ +(?:-\w, )?--?([a-z0-9-]+)`)
	helpVerb  = regexp.MustCompile(`(?m)^  ([a-z-]+) `)
	program   = regexp.MustCompile(`(?:^|[\s(]|bin/|\./)streamgate( [^|;&>#)]*)?`)
	makeIt    = regexp.MustCompile(`(?:^|[;&] *)make ([a-z][a-z-]*[a-z])(?:\s|$)`)
	target    = regexp.MustCompile(`(?m)^([a-z][a-z-]*):`)
	suite     = regexp.MustCompile(`(?m)^  - name: (.+)`)
	plainWord = regexp.MustCompile(`^[a-z][a-z-]*$`)
)

// tree asks the program for all of its commands.
var tree = sync.OnceValue(func() *command { return ask() })

func ask(path ...string) *command {
	var out bytes.Buffer
	devChain := func(ctx context.Context, args []string) error {
		out.WriteString("\nFlags:\n") // it prints its own help, with single dashes
		return devchain.Command(ctx, "devchain", args, nil, &out, &out)
	}
	cli.Run(context.Background(), cli.Deps{Out: &out, Err: &out, DevChain: devChain}, append(slices.Clone(path), "--help"))
	c := &command{verbs: map[string]*command{}}
	usage, list, _ := strings.Cut(out.String(), "Available Commands:\n")
	list, flags, ok := strings.Cut(list, "\n\n")
	if !ok {
		_, flags, _ = strings.Cut(usage, "\nFlags:\n")
	}
	for _, m := range helpFlag.FindAllStringSubmatch(flags, -1) {
		c.flags = append(c.flags, "--"+m[1])
	}
	for _, m := range helpVerb.FindAllStringSubmatch(list, -1) {
		if m[1] != "help" {
			c.verbs[m[1]] = ask(append(slices.Clone(path), m[1])...)
		}
	}
	return c
}

// has reports whether the command or one of its verbs has a flag.
func (c *command) has(flag string) bool {
	for _, v := range c.verbs {
		if v.has(flag) {
			return true
		}
	}
	return slices.Contains(c.flags, flag)
}

// typed gives the fault of a command line without the program's name, empty if it has none.
func typed(words []string) string {
	c, name := tree(), "streamgate"
	for i, w := range words {
		flag, _, _ := strings.Cut(strings.Trim(w, "[]`,.'\""), "=")
		next, ok := c.verbs[w]
		switch {
		case ok:
			c, name = next, name+" "+w
		case strings.HasPrefix(flag, "--") && !c.has(flag) && flag != "--version" && flag != "--help":
			return name + " has no flag " + flag
		case len(c.verbs) > 0 && plainWord.MatchString(w) && (i == 0 || !strings.HasPrefix(words[i-1], "--")): // not the value of a flag
			return name + " has no command " + w
		}
	}
	return ""
}

// unknownCommands finds commands, flags and make targets that do not exist.
func unknownCommands(p page) (faults []string) {
	var targets []string
	for file, pattern := range map[string]*regexp.Regexp{"Makefile": target, "test/suites.yaml": suite} {
		text, err := os.ReadFile(filepath.Join(root, file))
		if err != nil {
			return []string{err.Error()}
		}
		for _, m := range pattern.FindAllStringSubmatch(string(text), -1) {
			targets = append(targets, m[1])
		}
	}

	for _, l := range p.lines {
		for _, code := range append(l.spans, l.code) {
			for _, m := range program.FindAllStringSubmatch(code, -1) {
				if fault := typed(strings.Fields(m[1])); fault != "" {
					faults = append(faults, p.says(l, "%s", fault))
				}
			}
			for _, m := range makeIt.FindAllStringSubmatch(strings.TrimSpace(code), -1) {
				if !slices.Contains(targets, m[1]) {
					faults = append(faults, p.says(l, "make has no target %s", m[1]))
				}
			}
		}
		for _, span := range l.spans { // `video export`, without the program's name
			words := strings.Fields(span)
			if len(words) > 1 && tree().verbs[words[0]] != nil && (plainWord.MatchString(words[1]) || strings.HasPrefix(words[1], "--")) {
				if fault := typed(words); fault != "" {
					faults = append(faults, p.says(l, "%s", fault))
				}
			}
		}
	}
	return faults
}

func TestCommandsExist(t *testing.T) { check(t, unknownCommands) }

func TestUnknownCommandsAreFound(t *testing.T) {
	bites(t, unknownCommands,
		[]string{"`streamgate video upload film.mp4 --title x`", "`cluster drain`", "```sh\nbin/streamgate demo --json &  # --nothing\nmake test\n```", "`streamgate`", "`make bench-edge`"},
		[]string{"`streamgate video burn`", "`streamgate video upload --fast`", "`cluster dance`", "```sh\nbin/streamgate demo --xml\n```", "`make coffee`"})
}
