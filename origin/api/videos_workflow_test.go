package api_test

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestCreatorWorkflow(t *testing.T) {
	w := open(t, cluster{verdict: model.Verdict{Allowed: true, Rule: "public"}})
	var v model.Video
	a := w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	if a.Header.Get("Location") != "/v1/videos/"+string(v.ID) || v.Creator != "admin" || v.Title != "A film" {
		t.Errorf("%+v at %s", v, a.Header.Get("Location"))
	}
	at := "/v1/videos/" + string(v.ID)
	up := w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("video", string(v.ID)))
	if got := up.Header.Get("StreamGate-Video"); got != string(v.ID) {
		t.Errorf("the upload belongs to video %q", got)
	}
	w.want(204, nil, "PATCH", up.Header.Get("Location"), "bytes", "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream")
	w.want(200, &v, "GET", at, "")
	if v.State != model.Uploaded || v.Upload == "" {
		t.Errorf("%+v", v)
	}
	gate := w.want(200, nil, "PUT", at+"/gate", `{"public":true}`)
	if again := w.want(200, nil, "GET", at+"/gate", ""); string(again.Bytes) != string(gate.Bytes) {
		t.Errorf("gate %s, then %s", gate.Bytes, again.Bytes)
	}
	w.want(200, &v, "PATCH", at, `{"title":"Another"}`)
	w.want(200, &v, "POST", at+":publish", "")
	if !v.Publish || v.Title != "Another" {
		t.Errorf("%+v", v)
	}
	w.want(200, &v, "POST", at+":unpublish", "{}")
	var progress map[string]any
	w.want(200, &progress, "GET", at+"/progress", "")
	if progress["percent"] != 12.5 || progress["eta_seconds"] != 90.0 || progress["state"] != "uploaded" {
		t.Errorf("%v", progress)
	}
	var verdict map[string]any
	w.want(200, &verdict, "POST", "/v1/gates:explain", `{"video":"`+string(v.ID)+`","wallet":"0x5FbDB2315678afecb367f032d93F642f64180aa3"}`)
	if verdict["allowed"] != true || verdict["rule"] != "public" {
		t.Errorf("%v", verdict)
	}
	for body, want := range map[string][2]any{`"block":7`: {0.0, 7.0}, `"blocks":{"5":"0x` + strings.Repeat("ab", 32) + `"}`: {5.0, 0.0}} {
		w.want(200, &verdict, "POST", "/v1/gates:explain", `{"video":"`+string(v.ID)+`","wallet":"0x5FbDB2315678afecb367f032d93F642f64180aa3",`+body+`}`)
		read := verdict["reads"].([]any)[0].(map[string]any)
		if read["chain_id"] != want[0] || read["block_number"] != want[1] || read["call"] != "ownerOf(1)" || read["data"] != "0x01" {
			t.Errorf("%s: %v", body, verdict)
		}
	}
	var many struct {
		Blocks   []model.BlockRef
		Allowed  int
		Verdicts []map[string]any
	}
	w.want(200, &many, "POST", "/v1/gates:decide", `{"video":"`+string(v.ID)+`","wallets":["0x0000000000000000000000000000000000000001","0x0000000000000000000000000000000000000002"],"blocks":{"5":12}}`)
	if len(many.Blocks) != 1 || many.Blocks[0].Number != 12 || many.Allowed != 1 || many.Verdicts[0]["allowed"] != true || many.Verdicts[1]["allowed"] != false || many.Verdicts[1]["wallet"] != "0x0000000000000000000000000000000000000002" {
		t.Errorf("%+v", many)
	}
	var list struct{ Sessions, Chains, Tokens []map[string]any }
	w.want(200, &list, "GET", at+"/sessions", "")
	w.want(200, &list, "GET", "/v1/chains", "")
	w.want(200, &list, "GET", "/v1/tokens?chain=1&contract=0x5FbDB2315678afecb367f032d93F642f64180aa3", "")
	if list.Sessions[0]["wallet"] != wallet.String() || list.Chains[0]["id"] != 1.0 || list.Tokens[0]["token_id"] != "9" {
		t.Errorf("%v", list)
	}
	w.want(204, nil, "DELETE", at, "")
	w.want(404, nil, "GET", at, "")
	w.lines(v.ID, "video.delete done", "video.unpublish done", "video.publish done", "video.update done", "gate.set done",
		"upload.create done", "video.create done")
}

// lines checks the audit lines of a video, newest first.
func (w *origin) lines(id model.VideoID, want ...string) {
	w.t.Helper()
	var page struct {
		Lines []struct {
			Action, Outcome, Actor string
			Request                string `json:"request_id"`
		}
	}
	w.want(200, &page, "GET", "/v1/audit?video="+string(id), "")
	var got []string
	for _, l := range page.Lines {
		got = append(got, l.Action+" "+l.Outcome)
		if l.Actor != "admin" || l.Request == "" {
			w.t.Errorf("line %+v", l)
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.t.Errorf("audit %q, want %q", got, want)
	}
}

func TestUploadWithoutAVideoCreatesOne(t *testing.T) {
	w := open(t, cluster{})
	up := w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("title", "New"))
	var v model.Video
	w.want(200, &v, "GET", "/v1/videos/"+up.Header.Get("StreamGate-Video"), "")
	if v.Title != "New" || v.Creator != "admin" {
		t.Errorf("%+v", v)
	}
	a := w.do("POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("video", "none"))
	if a.StatusCode != 404 || a.Problem(t).Request == "" {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
}

func TestVideoIsOnTheHomePageOnlyIfItsCreatorListsIt(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	if v.Listed {
		t.Error("a new video is listed")
	}
	at := "/v1/videos/" + string(v.ID)
	if w.want(200, &v, "PATCH", at, `{"listed":true}`); !v.Listed || v.Title != "A film" {
		t.Errorf("%+v", v)
	}
	if w.want(200, &v, "PATCH", at, `{"listed":false,"title":"B"}`); v.Listed || v.Title != "B" {
		t.Errorf("%+v", v)
	}
	w.want(400, nil, "PATCH", at, `{}`)
	w.want(400, nil, "PATCH", at, `{"listed":"yes"}`)
}

func TestTitleLimitIsTheSameForVideosAndUploads(t *testing.T) {
	w := open(t, cluster{})
	for name, character := range map[string]string{"Chinese": "影", "emoji": "🎬", "family": "👨‍👩‍👧‍👦"} {
		long := strings.Repeat(character, 200)
		w.want(201, nil, "POST", "/v1/videos", `{"title":"`+long+`"}`)
		w.want(400, nil, "POST", "/v1/videos", `{"title":"`+long+character+`"}`)
		w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("title", long))
		got := w.do("POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Metadata", meta("title", long+character))
		if p := got.Problem(t); p.Status != 400 || !strings.Contains(p.Detail, "1 to 200 characters") {
			t.Errorf("%s: %+v", name, p)
		}
	}
}

func TestCommandLineClientUploadsAndCalls(t *testing.T) {
	w := open(t, cluster{})
	c, err := client.New(client.Config{Base: w.url, Token: token, CAFile: w.ca.CAFile()})
	must(t, err)
	defer c.CloseIdle()
	data := make([]byte, 33<<20) // the client needs several PATCH requests
	_, _ = rand.Read(data)
	file := filepath.Join(t.TempDir(), "film.mp4")
	must(t, os.WriteFile(file, data, 0o600))
	id, err := c.Upload(t.Context(), file, map[string]string{"filename": "film.mp4", "title": "A film"}, nil)
	must(t, err)
	var v model.Video
	must(t, c.Call(t.Context(), "GET", "/v1/videos/"+string(id), nil, &v))
	if v.State != model.Uploaded || v.Title != "A film" {
		t.Errorf("%+v", v)
	}
	u, err := w.uploads.Lookup(v.Upload)
	must(t, err)
	kept, err := os.ReadFile(u.Path)
	if err != nil || string(kept) != string(data) {
		t.Errorf("%d bytes, %v", len(kept), err)
	}
	err = c.Call(t.Context(), "PUT", "/v1/videos/"+string(id)+"/gate", map[string]any{"any": []any{}}, nil)
	if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "/any/0" {
		t.Errorf("a bad gate: %v", err)
	}
	if err := c.Call(t.Context(), "GET", "/v1/videos/none", nil, nil); fault.KindOf(err) != fault.NotFound {
		t.Errorf("no video: %v", err)
	}
}
