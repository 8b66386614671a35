// Command profile merges CPU profiles into one for Go's profile-guided optimization, and writes it to
// standard output. It leaves out the paths of the machine on which they were taken.
//
// `make profile` runs it.
package main

import (
	"fmt"
	"io"
	"os"

	"github.com/google/pprof/profile"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: profile CPU.pprof... >edge.pgo")
		os.Exit(2)
	}
	if err := merge(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "profile:", err)
		os.Exit(1)
	}
}

func merge(files []string, to io.Writer) error {
	var all []*profile.Profile
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		p, err := profile.ParseData(b)
		if err != nil {
			return fmt.Errorf("read %s: %w", file, err)
		}
		all = append(all, withoutPaths(p))
	}
	merged, err := profile.Merge(all)
	if err != nil {
		return fmt.Errorf("merge %d profiles: %w", len(all), err)
	}
	return merged.Write(to)
}

// withoutPaths keeps what the compiler reads: the names of functions, and line numbers.
func withoutPaths(p *profile.Profile) *profile.Profile {
	p.Mapping = nil
	for _, l := range p.Location {
		l.Mapping, l.Address = nil, 0
	}
	for _, f := range p.Function {
		f.Filename = ""
	}
	return p
}
