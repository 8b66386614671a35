package edgeapi_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

func TestBlobsAreCacheableForever(t *testing.T) {
	o := start(t)
	data := bytes.Repeat([]byte("0123456789"), 1000)
	blob, err := o.store.PutBlob(t.Context(), "v1", bytes.NewReader(data))
	must(t, err)
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	at := o.url + "/blobs/" + blob.CID
	a := resttest.Send(t, edge, "GET", at, "")
	if a.StatusCode != 200 || !bytes.Equal(a.Bytes, data) || a.ProtoMajor != 2 {
		t.Fatalf("%s %s, %d bytes", a.Proto, a.Status, len(a.Bytes))
	}
	if a.Header.Get("Cache-Control") != "public, max-age=29030400, immutable" || a.Header.Get("ETag") != `"`+blob.CID+`"` || a.Header.Get("Content-Type") != "application/vnd.ipld.raw" {
		t.Errorf("%v", a.Header)
	}
	part := resttest.Send(t, edge, "GET", at, "", "Range", "bytes=10-14")
	if part.StatusCode != 206 || string(part.Bytes) != "01234" || part.Header.Get("Content-Range") != "bytes 10-14/10000" {
		t.Errorf("%s %q %v", part.Status, part.Bytes, part.Header)
	}
	if a := resttest.Send(t, edge, "GET", at, "", "Range", "bytes=99999-"); a.StatusCode != 416 {
		t.Errorf("past the end: %s", a.Status)
	}
	if a := resttest.Send(t, edge, "GET", at, "", "If-None-Match", `"`+blob.CID+`"`); a.StatusCode != 304 {
		t.Errorf("not modified: %s", a.Status)
	}
	if a := resttest.Send(t, edge, "HEAD", at, ""); a.StatusCode != 200 || a.ContentLength != int64(len(data)) {
		t.Errorf("HEAD: %s, %d", a.Status, a.ContentLength)
	}
	for path, want := range map[string]int{"bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku": 404, "..%2f..%2fetc%2fpasswd": 400, "x": 400} {
		if a := resttest.Send(t, edge, "GET", o.url+"/blobs/"+path, ""); a.StatusCode != want || a.Header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s: %s %v", path, a.Status, a.Header)
		}
	}
}

func TestClientWithoutCertificateIsRejected(t *testing.T) {
	o := start(t)
	req, err := http.NewRequestWithContext(t.Context(), "GET", o.url+"/healthz", nil)
	must(t, err)
	conf := o.certs("edge-1", model.EdgeRole).Client()
	conf.GetClientCertificate = nil
	if res, err := o.clientWith(conf).Do(req); err == nil {
		_ = res.Body.Close()
		t.Errorf("client without a certificate: %s", res.Status)
	}
}

func TestOnlyPublishedVideosHaveFacts(t *testing.T) {
	o := start(t)
	o.publish()
	_, err := o.catalog.Create(t.Context(), model.Video{ID: "v2", State: model.Packaged, Manifest: &model.Manifest{}})
	must(t, err)
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	var facts model.PublicVideo
	a := resttest.Send(t, edge, "GET", o.url+"/facts/videos/v1", "")
	must(t, json.Unmarshal(a.Bytes, &facts))
	if facts.ID != "v1" || facts.Version != 1 || facts.Manifest.KeyWindows != 4 {
		t.Errorf("%s", a.Bytes)
	}
	for _, id := range []string{"v2", "v3", "..%2fv1"} {
		if a := resttest.Send(t, edge, "GET", o.url+"/facts/videos/"+id, ""); a.StatusCode != 404 {
			t.Errorf("%s: %s", id, a.Status)
		}
	}
}

func TestEdgesGetTheVideosOfTheHomePage(t *testing.T) {
	o := start(t)
	for id, v := range map[model.VideoID]model.Video{"v1": {State: model.Published, Listed: true}, "v2": {State: model.Published}, "v3": {State: model.Packaged, Listed: true}} {
		v.ID, v.Gate, v.Manifest = id, json.RawMessage(theGate), &model.Manifest{}
		_, err := o.catalog.Create(t.Context(), v)
		must(t, err)
	}
	a := resttest.Send(t, o.client(o.certs("edge-1", model.EdgeRole)), "GET", o.url+"/facts/listed", "")
	var got struct{ Videos []model.ListedVideo }
	must(t, json.Unmarshal(a.Bytes, &got))
	if len(got.Videos) != 1 || got.Videos[0].ID != "v1" || string(got.Videos[0].Gate) != theGate {
		t.Errorf("%s", a.Bytes)
	}
}

// admitted returns the request of a holder's session for a key of the published video, without its window.
func (o *origin) admitted(t *testing.T) map[string]any {
	t.Helper()
	watcher, err := receipt.NewSigner("watcher-1", o.certs("watcher-1", model.WatcherRole).Current)
	must(t, err)

	holder := signIn(t, "watch.example")
	granted := model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}
	proof, err := watcher.Prove(json.RawMessage(theGate), holder.wallet, model.Hash{}, granted, time.Hour)
	must(t, err)
	return map[string]any{"video": "v1", "session": "s1", "wallet": holder.wallet, "login": holder.login, "proof": proof}
}

func TestSingleKeyIsAuditedBeforeItLeaves(t *testing.T) {
	o := start(t)
	o.publish()
	edge, watcher := o.client(o.certs("edge-1", model.EdgeRole)), o.client(o.certs("watcher-1", model.WatcherRole))
	request := o.admitted(t)
	body, err := json.Marshal(request)
	must(t, err)

	for _, c := range []struct {
		name   string
		client *http.Client
		path   string
		status int
	}{
		{"granted", edge, "v1/3", 200},
		{"watcher asks", watcher, "v1/3", 403},
		{"unpublished video", edge, "v2/3", 404},
		{"window that does not exist", edge, "v1/4", 404},
		{"window that is not a number", edge, "v1/x", 404},
		{"negative window", edge, "v1/-1", 404},
	} {
		a := resttest.Send(t, c.client, "POST", o.url+"/keys/"+c.path, string(body), "X-Request-Id", "from-the-edge")
		hasKey := string(a.Bytes) == "0123456789abcdef"
		if a.StatusCode != c.status || hasKey != (c.status == 200) || a.Header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s: %s %v %s", c.name, a.Status, a.Header, a.Bytes)
		}
	}

	page, err := o.catalog.Lines(t.Context(), catalog.LineQuery{Video: "v1"})
	must(t, err)
	if len(page.Lines) != 1 {
		t.Fatalf("%d audit lines for one key", len(page.Lines))
	}
	line := fmt.Sprintf("%+v %s", page.Lines[0], page.Lines[0].Detail)
	for _, want := range []string{"node/edge-1", "key.release", "s1", fmt.Sprint(request["wallet"]), `"window":3`, `"block_number":7`, "from-the-edge"} {
		if !strings.Contains(line, want) {
			t.Errorf("%q missing in %s", want, line)
		}
	}
	if strings.Contains(line, "0123456789abcdef") {
		t.Errorf("the audit line has the key: %s", line)
	}
}

func TestEachKeyOfABatchIsCheckedOnItsOwn(t *testing.T) {
	o := start(t)
	o.publish()
	request := o.admitted(t)
	good := request["proof"].(model.Receipt)
	forged := good
	forged.BlockNumber++
	wish := func(window int, proof model.Receipt) map[string]any {
		out := maps.Clone(request)
		out["window"], out["request_id"], out["proof"] = window, fmt.Sprintf("asked-%d", window), proof
		return out
	}
	ask := func(client *http.Client, wishes ...map[string]any) resttest.Answer {
		body, err := json.Marshal(map[string]any{"keys": wishes})
		must(t, err)
		return resttest.Send(t, client, "POST", o.url+"/keys", string(body))
	}
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	a := ask(edge, wish(3, good), wish(3, forged), wish(4, good), wish(-1, good), wish(3, good))
	var got struct {
		Keys []struct {
			Key     []byte
			Problem *fault.Problem
		}
	}
	must(t, json.Unmarshal(a.Bytes, &got))
	if a.StatusCode != 200 || len(got.Keys) != 5 {
		t.Fatalf("%s %s", a.Status, a.Bytes)
	}
	for i, want := range []int{0, 403, 404, 404, 0} {
		switch k := got.Keys[i]; {
		case want == 0 && string(k.Key) != "0123456789abcdef", want != 0 && (k.Problem == nil || k.Problem.Status != want || k.Key != nil):
			t.Errorf("%d: %q %+v", i, k.Key, k.Problem)
		}
	}
	page, err := o.catalog.Lines(t.Context(), catalog.LineQuery{Video: "v1"})
	must(t, err)
	if len(page.Lines) != 2 || page.Lines[0].Request != "asked-3" || page.Lines[0].Number == page.Lines[1].Number {
		t.Errorf("audit lines for 2 keys: %+v", page.Lines)
	}
	if a := ask(o.client(o.certs("watcher-1", model.WatcherRole)), wish(3, good)); a.StatusCode != 403 {
		t.Errorf("watcher: %s", a.Status)
	}
	if a := ask(edge); a.StatusCode != 400 {
		t.Errorf("no keys: %s", a.Status)
	}
	if a := ask(edge, make([]map[string]any, 257)...); a.StatusCode != 400 {
		t.Errorf("too many keys: %s", a.Status)
	}
}

func TestMalformedKeyRequestsAreRefused(t *testing.T) {
	o := start(t)
	o.publish()
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	for _, c := range []struct{ name, body, field string }{
		{"empty", "", ""},
		{"not an object", "[]", ""},
		{"no session", `{"wallet":"0x0000000000000000000000000000000000000001"}`, "/session"},
		{"no wallet", `{"session":"s","wallet":"bob"}`, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := resttest.Send(t, edge, "POST", o.url+"/keys/v1/3", c.body)
			if a.StatusCode != 400 || a.Problem(t).Field != c.field {
				t.Errorf("%s %s", a.Status, a.Bytes)
			}
		})
	}
}

func TestNonceIsAcceptedOnce(t *testing.T) {
	o := start(t)
	body := fmt.Sprintf(`{"expires_at":%q}`, time.Now().Add(time.Minute).Format(time.RFC3339))
	got := make(chan int, 8)
	var wg sync.WaitGroup
	for i := range 8 {
		client := o.client(o.certs(model.NodeName(fmt.Sprintf("edge-%d", i)), model.EdgeRole))
		wg.Go(func() { got <- resttest.Send(t, client, "POST", o.url+"/nonces/abcdefgh12345678", body).StatusCode })
	}
	wg.Wait()
	close(got)
	count := map[int]int{}
	for s := range got {
		count[s]++
	}
	if count[204] != 1 || count[409] != 7 {
		t.Errorf("%v", count)
	}
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	for _, c := range []struct {
		nonce, body string
		status      int
	}{
		{"abc", body, 400}, {"abcd%2fefgh", body, 400}, {"ijklmnop", `{}`, 409}, {"ijklmnop", `{"expires_at":"soon"}`, 400},
		{"ijklmnop", `{"expires_at":"2999-01-01T00:00:00Z"}`, 400}, {"ijklmnop", "", 400},
	} {
		if a := resttest.Send(t, edge, "POST", o.url+"/nonces/"+c.nonce, c.body); a.StatusCode != c.status {
			t.Errorf("%s %s: %s", c.nonce, c.body, a.Status)
		}
	}
	watcher := o.client(o.certs("watcher-1", model.WatcherRole))
	if a := resttest.Send(t, watcher, "POST", o.url+"/nonces/qrstuvwx", body); a.StatusCode != 403 {
		t.Errorf("watcher: %s", a.Status)
	}
}
