package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// Regulars watch before the crowd comes. They have a process of their own, so that they wait only for the edge and
// the processors, not for the crowd's goroutines.
const regulars = 20

// regularsJob is what their process gets.
type regularsJob struct {
	CA       []byte // in PEM
	Sessions []viewer.Session
}

// startRegulars returns when they play. The result stops them, and says how late a part was at most.
func (s *stage) startRegulars(ctx context.Context, sh show) (latest func() (time.Duration, error), err error) {
	var job regularsJob
	if job.CA, err = os.ReadFile(s.CA); err != nil {
		return nil, err
	}
	for n := range regulars {
		session, _, err := s.Viewer().Enter(ctx, s.edge.Base, s.logins[n%len(s.logins)], string(sh.ID))
		if err != nil {
			return nil, err
		}
		job.Sessions = append(job.Sessions, session)
	}
	input, err := json.Marshal(job)
	if err != nil {
		return nil, err
	}
	var output strings.Builder
	cmd := exec.CommandContext(ctx, os.Args[0], "-regulars")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(input), &output, os.Stderr
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	return func() (time.Duration, error) {
		const afterwards = 2 * time.Second // a part may still be on its way
		if err := errors.Join(pause(ctx, afterwards), cmd.Process.Signal(os.Interrupt), cmd.Wait()); err != nil {
			return 0, err
		}
		return time.ParseDuration(output.String())
	}, pause(ctx, time.Second)
}

// playAsRegulars plays until ctx ends, and prints by how much the longest pause between two parts exceeded a part.
func playAsRegulars(ctx context.Context) error {
	var job regularsJob
	if err := json.NewDecoder(os.Stdin).Decode(&job); err != nil {
		return err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(job.CA)
	longest := make([]time.Duration, len(job.Sessions))
	var group errgroup.Group
	for n, session := range job.Sessions {
		group.Go(func() error {
			client := newClient(&tls.Config{RootCAs: roots})
			head, err := firstMedia(ctx, client, session)
			if err != nil {
				return err
			}
			previous := time.Now()
			err = play(ctx, client, session, head, func() {
				longest[n] = max(longest[n], time.Since(previous))
				previous = time.Now()
			})
			longest[n] = max(longest[n], time.Since(previous))
			if ctx.Err() != nil {
				return nil
			}
			return err
		})
	}
	err := group.Wait()
	fmt.Print(max(0, slices.Max(longest)-hls.PartTarget))
	return err
}
