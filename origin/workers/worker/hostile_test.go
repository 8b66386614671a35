package worker_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
	"github.com/streamgate/streamgate/origin/workers/worker"
)

// call makes a request as a worker, and returns the status and the kind of a refusal.
func (o *origin) call(client *http.Client, method, path string, body io.Reader) (int, fault.Kind, []byte) {
	o.t.Helper()
	req, err := http.NewRequestWithContext(o.t.Context(), method, "https://"+o.addr+"/chunks"+path, body)
	must(o.t, err)
	resp, err := client.Do(req)
	must(o.t, err)
	defer resp.Body.Close()
	if resp.StatusCode >= 300 {
		return resp.StatusCode, fault.KindOf(fault.FromResponse("test", resp)), nil
	}
	raw, err := io.ReadAll(resp.Body)
	must(o.t, err)
	return resp.StatusCode, 0, raw
}

func TestWrongResultsAreRefused(t *testing.T) {
	o := start(t, 0)
	path := made(t, "a.mp4", "-f lavfi -i testsrc2=s=256x144:r=30:d=9"+x264)
	p := o.plan(path)
	client := func(name model.NodeName) *http.Client {
		return worker.Client(o.certs(name, model.WorkerRole).ClientOf(model.OriginRole))
	}
	hostile, other := client("hostile"), client("other")
	build, err := encode.Build(t.Context(), o.box)
	must(t, err)
	ask := func() dispatch.Task {
		t.Helper()
		q, err := json.Marshal(dispatch.TaskRequest{Build: build, Marks: true, Room: 1 << 30, Wait: 10})
		must(t, err)
		status, _, raw := o.call(hostile, "POST", "", bytes.NewReader(q))
		var task dispatch.Task
		if err := json.Unmarshal(raw, &task); err != nil || status != http.StatusOK {
			t.Fatalf("status %d, %v", status, err)
		}
		return task
	}
	// A whole chunk, but of other frames.
	wrong := encode.Job{Source: path, Dir: t.TempDir(), Plan: p, Chunk: p.Chunks[1]}
	must(t, o.enc.RunChunk(t.Context(), wrong, nil))
	var shifted bytes.Buffer
	must(t, encode.Send(&shifted, wrong))
	o.submit("v", path, p, func() {}, p.Chunks[0])
	for name, body := range map[string]string{
		"another chunk": shifted.String(),
		"wrong sum":     "\x00\x00\x00\x00\x00\x00\x00\x03" + strings.Repeat("x", 32) + "abc",
	} {
		lease := "/" + ask().Lease
		if status, kind, _ := o.call(other, "GET", lease+"/source", nil); kind != fault.NotFound {
			t.Errorf("source for another worker: %d", status)
		}
		if status, kind, _ := o.call(hostile, "PUT", lease, strings.NewReader(body)); kind != fault.Corrupt {
			t.Errorf("%s: %d, %s", name, status, kind)
		}
		if status, kind, _ := o.call(hostile, "POST", lease+"/report", strings.NewReader("{}")); kind != fault.NotFound {
			t.Errorf("report after the end: %d", status)
		}
	}
	if _, err := encode.Open(p, filepath.Join(o.dir, "v")); fault.KindOf(err) != fault.NotFound {
		t.Errorf("chunks of a hostile worker: %v", err)
	}
}
