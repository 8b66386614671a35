package e2e

import (
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/wait"
	"github.com/streamgate/streamgate/test/interop/clients"
)

// The requests of earlier releases' command lines get answers with all that those releases read.
func TestEarlierClientsStillWork(t *testing.T) {
	slow(t)
	sample, err := clients.Sample(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	demo := own(t, sample)
	files, err := filepath.Glob("../interop/clients/testdata/*.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d recordings, %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json"), func(t *testing.T) {
			all, err := clients.Load(file)
			if err != nil {
				t.Fatal(err)
			}
			values, ids := clients.Of(demo.Cluster), map[string]string{}
			values["run"] = rand.Text() // each recording has its own idempotency keys
			for _, e := range all {
				for _, fault := range demo.replay(t, e, values, ids) {
					t.Errorf("%s: %s %s: %s", e.Verb, e.Method, e.Path, fault)
				}
			}
		})
	}
}

// replay sends a recorded request, and returns what today's answer lacks. Reads are repeated until
// they lack nothing, for example while a video is transcoded.
func (d *site) replay(t *testing.T, e clients.Exchange, values clients.Values, ids map[string]string) (faults []string) {
	t.Helper()
	fill := func(text string) string {
		for was, is := range ids {
			text = strings.ReplaceAll(text, was, is)
		}
		return values.Fill(text)
	}
	poll := time.NewTicker(200 * time.Millisecond)
	defer poll.Stop()
	for until := time.Now().Add(wait.HangBound); ; <-poll.C {
		faults = nil
		req, err := http.NewRequestWithContext(t.Context(), e.Method, d.Origin+fill(e.Path), strings.NewReader(fill(string(e.Body))))
		if err != nil {
			t.Fatal(err)
		}
		for name, v := range e.Header {
			req.Header.Set(name, fill(v))
		}
		req.Header.Set("Authorization", "Bearer "+d.AdminToken)
		if key := req.Header.Get("Idempotency-Key"); key != "" {
			req.Header.Set("Idempotency-Key", key+values["run"])
		}
		resp, err := d.HTTP().Do(req)
		if err != nil {
			t.Fatal(err)
		}
		var answer []byte
		if e.Answer != nil {
			answer, err = io.ReadAll(resp.Body)
		}
		if resp.Body.Close(); err != nil {
			t.Fatal(err)
		}
		if resp.StatusCode != e.Status {
			faults = append(faults, "status "+resp.Status+", was "+http.StatusText(e.Status)+" "+string(answer))
		}
		for name, was := range e.Headers {
			was, is := values.Fill(was), resp.Header.Get(name)
			if is == "" {
				faults = append(faults, "no header "+name)
			} else if name == "Location" || name == "Streamgate-Video" {
				ids[was[strings.LastIndexByte(was, '/')+1:]] = is[strings.LastIndexByte(is, '/')+1:]
			}
		}
		if e.Answer != nil && len(faults) == 0 {
			// The demos of releases 0.2 and 0.3 gave their collection another name.
			was := strings.ReplaceAll(values.Fill(string(e.Answer)), "StreamGate Demo Pass", "Wanderer Pass")
			faults = clients.Missing(json.RawMessage(was), answer, ids)
		}
		if len(faults) == 0 || e.Method != http.MethodGet || time.Now().After(until) {
			return faults
		}
	}
}
