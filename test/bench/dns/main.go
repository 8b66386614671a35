// Command dns compares the CPU time per query of StreamGate's DNS server with gdnsd and Knot, which
// also answer by the client's location. All servers get the same GeoIP database, and their runs are
// interleaved, so that the machine's load affects them equally. Start it with run.sh.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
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

// mode is a kind of query.
type mode struct {
	name  string
	flags []string // of dnsperf
}

var modes = []mode{
	{"without client subnet", nil},
	{"with client subnet", []string{"-e", "-E", "8:00011800510945"}}, // 81.9.69.0/24
}

func main() {
	rounds := flag.Int("rounds", 5, "measurements of each server and kind of query")
	seconds := flag.Int("seconds", 3, "length of a measurement")
	networks := flag.Int("networks", 300_000, "networks in the database")
	edges := flag.Int("edges", 8, "edges in the cluster")
	serve := flag.String("serve", "", "run StreamGate's server with a database; for this program's own use")
	profile := flag.String("profile", "", "write a CPU profile of StreamGate's server to this file")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	err := error(nil)
	if *serve != "" {
		err = runOurs(ctx, *serve, *edges, *profile)
	} else {
		err = compare(ctx, *rounds, *seconds, *networks, *edges, *profile)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench-dns:", err)
		os.Exit(1)
	}
}

func compare(ctx context.Context, rounds, seconds, networks, edges int, profile string) error {
	dir, err := os.MkdirTemp("", "bench-dns-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	fmt.Fprintf(os.Stderr, "making a database of %d networks\n", networks)
	database := filepath.Join(dir, "places.mmdb")
	if err := writeDatabase(database, networks); err != nil {
		return err
	}
	queries := filepath.Join(dir, "queries")
	if err := os.WriteFile(queries, []byte("watch.video.test A\n"), 0o600); err != nil {
		return err
	}
	servers, err := startAll(ctx, dir, database, edges, profile)
	defer func() {
		for _, s := range servers {
			_ = s.Stop() // the exit status does not affect the results
		}
	}()
	if err != nil {
		return err
	}
	used := map[string][]float64{} // µs a query, by server and mode
	for round := range rounds {
		fmt.Fprintf(os.Stderr, "round %d of %d\n", round+1, rounds)
		for _, m := range modes {
			for _, s := range servers {
				t, err := s.measure(ctx, queries, m, seconds)
				if err != nil {
					return fmt.Errorf("%s, %s: %w", s.name, m.name, err)
				}
				used[s.name+m.name] = append(used[s.name+m.name], t)
			}
		}
	}
	report(servers, used)
	return changes(ctx, database, edges)
}

// report prints the medians, and those of the ratios to gdnsd with their range.
func report(servers []*server, used map[string][]float64) {
	fmt.Printf("\n| CPU time for a query |")
	for _, m := range modes {
		fmt.Printf(" %s | ÷ gdnsd |", m.name)
	}
	fmt.Println("\n|---|---|---|---|---|")
	for _, s := range servers {
		fmt.Printf("| %s |", s.name)
		for _, m := range modes {
			mine := used[s.name+m.name]
			var ratios []float64 // of measurements in the same round
			for i, other := range used["gdnsd"+m.name] {
				ratios = append(ratios, mine[i]/other)
			}
			fmt.Printf(" %.2f µs | %.2f (%.2f–%.2f) |", median(mine), median(ratios), slices.Min(ratios), slices.Max(ratios))
		}
		fmt.Println()
	}
}

func median(v []float64) float64 {
	s := slices.Sorted(slices.Values(v))
	return s[len(s)/2]
}

var completed = regexp.MustCompile(`Queries completed: +(\d+)`)

// measure sends queries for some seconds and returns the server's CPU time for each, in µs.
func (s *server) measure(ctx context.Context, queries string, m mode, seconds int) (float64, error) {
	before, err := s.cpu()
	if err != nil {
		return 0, err
	}
	args := append([]string{"-s", "127.0.0.1", "-p", s.port, "-d", queries, "-l", strconv.Itoa(seconds), "-c", "8", "-T", "1", "-q", "200"}, m.flags...)
	out, err := exec.CommandContext(ctx, "dnsperf", args...).CombinedOutput()
	if err != nil {
		return 0, fmt.Errorf("dnsperf: %w: %s", err, out)
	}
	after, err := s.cpu()
	if err != nil {
		return 0, err
	}
	found := completed.FindSubmatch(out)
	if found == nil || !strings.Contains(string(out), "NOERROR") {
		return 0, fmt.Errorf("dnsperf had no answers: %s", out)
	}
	n, err := strconv.Atoi(string(found[1]))
	return float64((after - before).Nanoseconds()) / 1000 / float64(cmp.Or(n, 1)), err
}

// cpu is the CPU time of all threads of a server so far.
func (s *server) cpu() (time.Duration, error) {
	threads, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", s.PID()))
	var sum time.Duration
	for _, path := range threads {
		b, err := os.ReadFile(path)
		if err != nil {
			continue // the thread has ended
		}
		first, _, _ := strings.Cut(string(b), " ")
		ns, err := strconv.ParseInt(first, 10, 64)
		if err != nil {
			return 0, err
		}
		sum += time.Duration(ns)
	}
	return sum, err
}
