package api_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// fakeProber replaces the probe: it accepts files that begin with the word film.
type fakeProber struct{}

func (fakeProber) Look(_ context.Context, path string) (model.Source, error) {
	raw, err := os.ReadFile(path)
	if err != nil || !bytes.HasPrefix(raw, []byte("film")) {
		return model.Source{}, fault.At("test", fault.Unsupported, "file", "this is a PDF document")
	}
	return model.Source{Demuxer: "matroska", Width: 320, Height: 180, VideoCodec: "vp8", Notes: []string{"the chapters are left out"}}, nil
}

func (w *origin) checks() *precheck.Checker {
	w.t.Helper()
	c, err := precheck.New(precheck.Config{Dir: filepath.Join(w.t.TempDir(), "checks"), Room: w.uploads.Room}, fakeProber{})
	must(w.t, err)
	return c
}

func TestFileIsCheckedBeforeItsUpload(t *testing.T) {
	w := open(t, cluster{})
	c := w.api(w.url)
	film := strings.NewReader("film" + strings.Repeat(" and more", 5<<20))
	notes, err := c.Check(t.Context(), film, film.Size(), client.Watch{})
	if err != nil || len(notes) != 1 || notes[0] != "the chapters are left out" {
		t.Errorf("%q, %v", notes, err)
	}
	paper := strings.NewReader("%PDF-1.7")
	if _, err := c.Check(t.Context(), paper, paper.Size(), client.Watch{}); fault.KindOf(err) != fault.Unsupported || fault.FieldOf(err) != "file" || fault.Detail(err) != "this is a PDF document" {
		t.Errorf("%v", err)
	}
	// A file over the size limit is refused without reading any of it.
	if _, err := c.Check(t.Context(), nil, 1<<40, client.Watch{}); fault.KindOf(err) != fault.TooLarge || !strings.Contains(fault.Detail(err), "68719476736") {
		t.Errorf("%v", err)
	}
	w.want(200, nil, "GET", "/v1/videos", "")
	if page, err := w.catalog.Feed().Read(0, 10); err != nil || len(page) > 0 {
		t.Errorf("checks left videos: %v, %v", page, err)
	}
}

func TestMalformedUploadChecksAreRefused(t *testing.T) {
	w := open(t, cluster{})
	const kind = "multipart/form-data; boundary=b"
	field := func(name, value string) string {
		return "--b\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n"
	}
	for name, c := range map[string]struct {
		body, kind string
		status     int
		field      string
	}{
		"not a form":                {`{"size":5}`, "application/json", 415, "Content-Type"},
		"no size":                   {field("0", "film") + "--b--", kind, 400, "size"},
		"size that is not a number": {field("size", "big") + "--b--", kind, 400, "size"},
		"empty file":                {field("size", "0") + "--b--", kind, 400, "size"},
		"part without an offset":    {field("size", "5") + field("head", "film") + "--b--", kind, 400, "offset"},
		"part after the end":        {field("size", "5") + field("5", "film") + "--b--", kind, 400, "offset"},
		"part over the end":         {field("size", "5") + field("2", "film") + "--b--", kind, 400, "size"},
		"part before the start":     {field("size", "5") + field("-1", "film") + "--b--", kind, 400, "offset"},
		"form cut short":            {field("size", "5") + field("0", "film!"), kind, 400, ""},
		"too many parts":            {field("size", "5") + strings.Repeat(field("0", "f"), 500) + "--b--", kind, 413, ""},
	} {
		a := w.do("POST", "/v1/uploads:check", c.body, "Content-Type", c.kind)
		if p := a.Problem(t); a.StatusCode != c.status || p.Field != c.field || p.Detail == "" {
			t.Errorf("%s: %s %s", name, a.Status, a.Bytes)
		}
	}
}

func TestFormatsAreListed(t *testing.T) {
	w := open(t, cluster{})
	var limits struct {
		Formats []container.Container
		Max     int64 `json:"max_bytes"`
		Seconds int   `json:"max_duration_seconds"`
		Pixels  int   `json:"max_pixels"`
	}
	w.want(200, &limits, "GET", "/v1/formats", "")
	got, _ := json.Marshal(limits.Formats)
	want, _ := json.Marshal(container.All())
	if string(got) != string(want) || limits.Max != 64<<30 || limits.Seconds != 21600 || limits.Pixels != 8192*4608 {
		t.Errorf("%+v", limits)
	}
}

// The sample in docs/integration.md, run as it is printed there.
func TestSampleInUploadDocsWorks(t *testing.T) {
	tier.Slow(t)
	tier.Needs(t, "node")
	doc, err := os.ReadFile("../../docs/integration.md")
	must(t, err)
	_, section, _ := strings.Cut(string(doc), "## Upload from a web page\n")
	_, script, _ := strings.Cut(section, "```js\n")
	script, _, _ = strings.Cut(script, "```")
	w := open(t, cluster{})
	dir := t.TempDir()
	for name, c := range map[string]struct{ head, want string }{
		"film.mkv": {"film", `{"container":"Matroska and WebM","width":320,"height":180,"video_codec":"vp8","audio":[],"notes":["the chapters are left out"]}`},
		"bill.pdf": {"%PDF", "422 this is a PDF document"},
	} {
		file := filepath.Join(dir, name)
		must(t, os.WriteFile(file, []byte(c.head+strings.Repeat(" and more", 2<<20)), 0o600))
		run := script + `
const file = await (await import('node:fs')).openAsBlob(process.argv[1])
await check(process.argv[2], process.argv[3], file).then(
  (found) => console.log(JSON.stringify(found)), (err) => console.log(err.cause.status, err.message))`
		cmd := exec.CommandContext(t.Context(), "node", "--input-type=module", "-e", run, file, w.url, token)
		cmd.Env = append(os.Environ(), "NODE_EXTRA_CA_CERTS="+w.ca.CAFile(), "NODE_NO_WARNINGS=1")
		out, err := cmd.CombinedOutput()
		if got := strings.TrimSpace(string(out)); err != nil || got != c.want {
			t.Errorf("%s: %s, %v", name, got, err)
		}
	}
}
