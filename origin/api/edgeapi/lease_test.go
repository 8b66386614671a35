package edgeapi_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// film is an origin with the video "film", whose file has the windows 10 to 309, and an edge with one holder.
type film struct {
	*origin
	edge    *http.Client
	request map[string]any // for a lease on the whole file
}

type leaseReply struct {
	Keys     []byte
	Revision string
	TermMS   int64 `json:"term_ms"`
	Field    string
	Detail   string
}

func startFilm(t *testing.T, gate, domain string) *film {
	t.Helper()
	f := &film{origin: start(t)}
	_, err := f.catalog.Create(t.Context(), model.Video{ID: "film", Title: "t", State: model.Published, Publish: true,
		Gate: json.RawMessage(gate), Manifest: &model.Manifest{Video: "film", Cut: 2, FirstWindow: 10, KeyWindows: 310}})
	must(t, err)
	f.edge = f.client(f.certs("edge-1", model.EdgeRole))
	who := signIn(t, domain)
	digest, err := receipt.GateDigest(json.RawMessage(gate))
	must(t, err)
	f.request = map[string]any{"video": "film", "window": 10, "windows": 1 << 14, "gate_digest": digest, "session": "s1",
		"wallet": who.wallet, "login": who.login, "proof": f.prove(model.WatcherRole, who.wallet, 10*time.Second)}
	return f
}

func (f *film) prove(by model.Role, w model.Wallet, recheck time.Duration) model.Receipt {
	s, err := receipt.NewSigner("node-9", f.certs("node-9", by).Current)
	must(f.t, err)
	r, err := s.Prove(json.RawMessage(theGate), w, model.Hash{}, model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}, recheck)
	must(f.t, err)
	return r
}

func (f *film) lease(changes map[string]any) (status int, got leaseReply) {
	req := maps.Clone(f.request)
	maps.Copy(req, changes)
	body, err := json.Marshal(req)
	must(f.t, err)
	a := resttest.Send(f.t, f.edge, "POST", f.url+"/leases", string(body))
	must(f.t, json.Unmarshal(a.Bytes, &got))
	return a.StatusCode, got
}

func TestLeaseCoversOneFileAndEndsWithItsProof(t *testing.T) {
	f := startFilm(t, theGate, "watch.example")
	status, l := f.lease(nil)
	if status != 200 || len(l.Keys) != 300*16 || l.Keys[0] != 10 || l.Keys[299*16] != 309%256 || l.TermMS <= 0 || l.TermMS > 40_000 {
		t.Fatalf("status %d, %d bytes of keys, term %d ms: %s", status, len(l.Keys), l.TermMS, l.Detail)
	}
	if status, again := f.lease(map[string]any{"revision": l.Revision}); status != 200 || again.Keys != nil {
		t.Errorf("renewal: status %d, %d bytes of keys", status, len(again.Keys))
	}
	page, err := f.catalog.Lines(t.Context(), catalog.LineQuery{Video: "film", Action: "key.lease"})
	must(t, err)
	if len(page.Lines) != 2 {
		t.Fatalf("%d audit lines for a lease and its renewal", len(page.Lines))
	}
	line := fmt.Sprintf("%+v %s", page.Lines[1], page.Lines[1].Detail)
	for _, want := range []string{"node/edge-1", "s1", fmt.Sprint(f.request["wallet"]), `"first_window":10`, `"last_window":309`, `"block_number":7`} {
		if !strings.Contains(line, want) {
			t.Errorf("%q missing in %s", want, line)
		}
	}
}

func TestLeaseNeedsWhatAKeyNeeds(t *testing.T) {
	f := startFilm(t, theGate, "watch.example")
	holder, other := f.request["wallet"].(model.Wallet), signIn(t, "watch.example")
	must(t, f.catalog.KeepClosings(t.Context(), []model.Closing{{ID: "closed", Until: time.Now().Add(time.Hour)}, {ID: string(model.SignIn{Hash: other.hash}.ID())}}))
	for name, c := range map[string]struct {
		changes map[string]any
		status  int
		field   string
	}{
		"no proof":         {map[string]any{"proof": nil}, 403, "/proof"},
		"no login":         {map[string]any{"login": nil}, 403, "/proof"},
		"an edge's proof":  {map[string]any{"proof": f.prove(model.EdgeRole, holder, time.Minute)}, 403, "/proof/certificate"},
		"an expired proof": {map[string]any{"proof": f.prove(model.WatcherRole, holder, -time.Minute)}, 503, "/proof/good_until"},
		"another's login":  {map[string]any{"login": other.login}, 403, "/login"},
		"signed out":       {map[string]any{"wallet": other.wallet, "login": other.login, "proof": f.prove(model.WatcherRole, other.wallet, time.Minute)}, 401, "/login"},
		"a closed session": {map[string]any{"session": "closed"}, 404, "/session"},
		"another gate":     {map[string]any{"gate_digest": "00"}, 409, "/gate_digest"},
		"a dropped file":   {map[string]any{"window": 0}, 401, ""},
		"the next file":    {map[string]any{"window": 310}, 404, ""},
		"too many windows": {map[string]any{"windows": 1<<14 + 1}, 400, "/windows"},
		"a preview":        {map[string]any{"video": thePreview}, 403, "/video"},
		"no such video":    {map[string]any{"video": "other"}, 404, ""},
	} {
		if status, l := f.lease(c.changes); status != c.status || l.Field != c.field || l.Keys != nil {
			t.Errorf("%s: %d %+v, want %d %s", name, status, l, c.status, c.field)
		}
	}
	f.edge = f.client(f.certs("watcher-1", model.WatcherRole))
	if status, _ := f.lease(nil); status != 403 {
		t.Errorf("a watcher's request: %d", status)
	}
}

func TestPublicVideoIsLeasedFromTheLastOfTheReserve(t *testing.T) {
	f := startFilm(t, `{"public":true}`, "watch.example")
	stranger := map[string]any{"wallet": model.Wallet{}, "login": nil, "proof": nil}
	f.lowest.Store(int32(kv.High))
	if k := f.requestKey(t, f.edge, map[string]any{"video": "film", "window": 10, "session": "s1"}); k.Key == nil {
		t.Errorf("a single key: %+v", k.Problem)
	}
	f.lowest.Store(int32(kv.Critical))
	if status, l := f.lease(stranger); status != 200 || len(l.Keys) != 300*16 || l.TermMS != 120_000 {
		t.Errorf("status %d, %d bytes of keys, term %d ms", status, len(l.Keys), l.TermMS)
	}
	f.lowest.Add(1)
	if status, l := f.lease(stranger); status != 503 || l.Keys != nil {
		t.Errorf("without an audit line: status %d, %d bytes of keys", status, len(l.Keys))
	}
}

func TestAnswersNameNoFileOfTheOrigin(t *testing.T) {
	f := startFilm(t, theGate, "watch.example")
	err := fault.As("test", fault.Unavailable, &fs.PathError{Op: "read", Path: "/srv/data/db", Err: syscall.EIO})
	f.broken.Store(&err)
	if status, l := f.lease(nil); status != 503 || l.Detail != "the server cannot access its storage: try again later" {
		t.Errorf("%d %q", status, l.Detail)
	}
}

func TestBatchOfKeysTakesAsManyQueriesAsOneKey(t *testing.T) {
	f := startFilm(t, theGate, "blog.example")
	must(t, f.catalog.SetCommonSites(t.Context(), "", []model.Site{"https://blog.example"}))
	var batch []any
	for i := range 128 {
		k := maps.Clone(f.request)
		k["session"], k["window"] = fmt.Sprint("s", i), 10+i/2
		batch = append(batch, k)
	}
	body, err := json.Marshal(map[string]any{"keys": batch})
	must(t, err)
	var got struct{ Keys []keyReply }
	must(t, json.Unmarshal(resttest.Send(t, f.edge, "POST", f.url+"/keys", string(body)).Bytes, &got))
	if n := f.queries.Load(); n != 5 || len(got.Keys) != len(batch) {
		t.Fatalf("%d queries for %d keys, want 5: closings, revision, sites, keys and audit", n, len(got.Keys))
	}
	for i, k := range got.Keys {
		if k.Key == nil || int(k.Key[0]) != 10+i/2 {
			t.Fatalf("key %d: %+v", i, k)
		}
	}
}
