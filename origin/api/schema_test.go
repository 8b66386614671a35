package api_test

import (
	"bytes"
	"encoding/json"
	"image/color"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account/webauthn/webauthntest"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/rest/resttest"
	"github.com/streamgate/streamgate/proto/schematest"
)

// againstSchema is a transport that compares JSON with proto/streamgate/api/v1: that of each answer, and that of
// each request that was accepted.
type againstSchema struct {
	t    *testing.T
	next http.RoundTripper
}

// RoundTrip leaves the answer as it is.
func (a againstSchema) RoundTrip(r *http.Request) (*http.Response, error) {
	if _, found := schematest.Find(r.Method, r.URL.Path); !found {
		return a.next.RoundTrip(r)
	}
	var sent []byte
	if r.GetBody != nil {
		if body, err := r.GetBody(); err == nil {
			sent, _ = io.ReadAll(body)
		}
	}
	resp, err := a.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode < 300 {
		if err := schematest.CheckRequest(r.Method, r.URL.Path, r.URL.Query(), r.Header.Get("Content-Type"), sent); err != nil {
			a.t.Errorf("%v\n%.2000s", err, sent)
		}
	}
	media := resp.Header.Get("Content-Type")
	if r.URL.Query().Has("fields") || !strings.HasSuffix(media, "json") && resp.StatusCode != http.StatusNoContent {
		return resp, nil
	}
	raw, err := io.ReadAll(resp.Body)
	_ = resp.Body.Close()
	if err != nil {
		return nil, err
	}
	resp.Body = io.NopCloser(bytes.NewReader(raw))
	if err := schematest.Check(r.Method, r.URL.Path, resp.StatusCode, media, raw); err != nil {
		a.t.Errorf("%v\n%.2000s", err, raw)
	}
	return resp, nil
}

// busy is a cluster whose answers have all members.
func busy() cluster {
	gas := &model.GasStatus{Block: 7, Price: 3, Hours: []uint64{1, 2}, Limit: 9}
	watched := model.ChainStatus{Chain: 1, Head: model.BlockRef{Chain: 1, Number: 7, Time: time.Unix(9, 5).UTC()}, Gas: gas, Finalized: 3, BlockTime: time.Second, Quorum: 2,
		Providers: []model.ProviderStatus{{Host: "rpc.example", State: "half-open", LastError: "late", PerSecond: 2.5, Lacks: []string{"Multicall3"}}}}
	return cluster{
		nodes: []model.Node{{Name: "edge-1", Roles: []model.Role{model.EdgeRole, model.WatcherRole}, Chains: []model.ChainID{1}, Incarnation: 1 << 60}},
		status: &model.NodeStatus{Version: "1.2", Uptime: time.Hour, Reasons: []model.NotReady{{Part: "draining", Reason: "as asked"}}, Warnings: []model.NotReady{{Part: "disk-full", Reason: "soon"}},
			Chains: []model.ChainStatus{watched}, Load: 0.5, RSS: 1 << 62},
		jobs: []api.Job{{Video: "v", Title: "One", State: model.Transcoding, Stage: "transcode", Percent: 12.5, ETA: 3, Done: 1, Chunks: 8, Node: "origin", Running: []api.RunningChunk{{Chunk: 1, Node: "worker-1", Percent: 50}}}},
	}
}

// Each call of sameCalls is made over REST; the client compares the answers with the schema. Those that need
// more than a line follow.
func TestEveryCallAnswersAsItsSchemaSays(t *testing.T) {
	w := open(t, busy())
	calls, known, answered := apiCalls(t), map[string]string{"member": w.addMember()}, map[string]bool{}
	for _, s := range sameCalls {
		c, route := calls[s.rpc], s.route
		if c.Stream() {
			continue
		}
		for name, v := range known {
			route = strings.ReplaceAll(route, "{"+name+"}", v)
		}
		a := overREST(w, c, route, s.body, token)
		if id, has := a.Object["id"].(string); has {
			known[string(c.Method.Name())+".id"] = id
		}
		answered[s.rpc] = answered[s.rpc] || a.Status == ""
	}
	call := func(rpc, path, body string, headers ...string) resttest.Answer {
		t.Helper()
		answered[rpc] = true
		return w.want(schematest.Calls()[calls[rpc].Route()].Status, nil, calls[rpc].Verb, path, body, headers...)
	}

	var video model.Video
	w.want(201, &video, "POST", "/v1/videos", `{"title":"Two","gate":{"public":true},"description":"Two\nlines","external_id":"x","publish_at":"2099-01-01T00:00:00+01:00"}`)
	at := "/v1/videos/" + string(video.ID)
	_, err := w.videos.change(t.Context(), video.ID, func(v *model.Video) {
		v.Manifest = &model.Manifest{Duration: time.Hour, Renditions: []model.RenditionContent{}}
	})
	must(t, err)
	author, _ := w.key(`{"name":"author","scopes":["videos:read"]}`)
	w.want(200, nil, "PATCH", clonedPath+"/offer", linkBody)
	call("GrantService.ConfirmGrant", "/v1/grants/offer_link/"+w.grants("kind=offer_link")[0].ID+":confirm", "")
	call("GrantService.RevokeGrants", "/v1/grants:revoke", `{"created_by":"key:`+author+`"}`)
	call("VideoService.GetVideo", at, "")
	call("VideoService.StartPreview", at+"/previews", "{}")
	call("PosterService.SetPoster", at+"/poster", string(painted(color.White)), "Content-Type", "image/jpeg")
	call("PosterService.GetPoster", at+"/poster", "")
	call("PassService.SetPassPicture", crewPath+"/picture", string(painted(color.White)), "Content-Type", "image/jpeg")
	call("PassService.GetPassPicture", crewPath+"/picture", "")
	call("StorefrontService.UpdatePassOffer", crewPath+"/offer", `{"url":"https://yard.example"}`)
	call("StorefrontService.UpdateSite", "/v1/site", `{"name":"Yard"}`)
	call("StorefrontService.SetLogo", "/v1/site/logo", `<svg xmlns="http://www.w3.org/2000/svg"/>`, "Content-Type", "image/svg+xml")
	call("PosterService.GetFrame", w.packagedVideo()+"/frame?at_seconds=1", "")

	var order struct {
		Token string `json:"token_id"`
	}
	w.want(200, &order, "POST", crewPath+"/claim_links", `{"order_id":"unclaimed"}`)
	call("ClaimLinkService.EraseClaimLink", crewPath+"/claim_links:erase", `{"token_id":"`+order.Token+`"}`)

	teacher := w.joinWith(webauthntest.New(), w.invite("Tess", "editor"))
	w.by(teacher, 204, "DELETE", "/v1/passkeys/"+w.addPasskey(teacher, webauthntest.New()), "")
	answered["PasskeyService.AddPasskey"], answered["PasskeyService.RemovePasskey"] = true, true

	marked := w.cuttable(func(m *model.Manifest) { m.Traced = true })
	var trace struct{ ID string }
	must(t, json.Unmarshal(call("TraceService.CreateTrace", marked+"/traces", `{"size_bytes":9}`).Bytes, &trace))
	call("TraceService.SendTraceCopy", marked+"/traces/"+trace.ID+"/copy", "part")
	call("TraceService.GetTrace", marked+"/traces/"+trace.ID, "")
	call("TraceService.DeleteTrace", marked+"/traces/"+trace.ID, "")

	film := w.cuttable(func(*model.Manifest) {})
	call("VideoService.TrimVideo", film+":trim", `{"from_seconds":1,"drop_previous":true}`)
	call("VideoService.ClipVideo", film+":clip", `{"to_seconds":5}`)
	call("VideoService.MakeTrailer", film+":makeTrailer", `{"to_seconds":5}`)
	call("VideoService.GetVideo", film, "")
	files := httptest.NewServer(http.FileServer(http.Dir("../media/cmaf/testdata")))
	defer files.Close()
	call("UploadService.FetchUpload", "/v1/uploads:fetch", `{"url":"`+files.URL+`/video_init.mp4","gate":{"public":true}}`)

	receiver := httptest.NewServer(http.NotFoundHandler())
	defer receiver.Close()
	var hook struct{ ID string }
	w.want(201, &hook, "POST", "/v1/webhooks", `{"url":"`+receiver.URL+`","types":["video.created"],"description":"d"}`)
	w.want(201, nil, "POST", "/v1/videos", `{"title":"Three"}`)
	var log struct{ Deliveries []struct{ ID string } }
	for len(log.Deliveries) == 0 { // it follows the catalog
		w.want(200, &log, "GET", "/v1/webhooks/"+hook.ID+"/deliveries", "")
	}
	call("WebhookService.ResendDelivery", "/v1/webhooks/"+hook.ID+"/deliveries/"+log.Deliveries[0].ID+":resend", "")
	call("GrantService.AdoptGrant", "/v1/grants/webhook/"+hook.ID+":adopt", "")

	car, size := w.filmOf(1000)
	raw, err := os.ReadFile(car)
	must(t, err)
	up := w.want(201, nil, "POST", "/v1/uploads", string(raw), "Content-Type", "application/offset+octet-stream", "Tus-Resumable", "1.0.0", "Upload-Length", strconv.FormatInt(size, 10),
		"Upload-Metadata", meta("filetype", "application/vnd.ipld.car", "filename", "film.car"))
	_, upload, _ := strings.Cut(up.Header.Get("Location"), "/v1/uploads/")
	call("ArchiveService.ImportArchive", "/v1/archives/"+upload+":import?new=true", "")
	for strings.Contains(string(call("ArchiveService.GetArchive", "/v1/archives/"+upload, "").Bytes), `"importing"`) {
	}

	w.connect(liveKey)
	cardOrder := "/v1/card_orders/" + w.buy(`{"price":"9 EUR","every":"year"}`)
	var paid struct{ Sale string }
	must(t, json.Unmarshal(call("CardService.SettleCardOrder", cardOrder+":settle", "").Bytes, &paid))
	call("CardService.StopRenewingCardOrder", cardOrder+":stopRenewing", "")
	call("CardService.DismissCardOrder", cardOrder+":dismiss", "")
	call("CardService.RefundCardOrder", cardOrder+":refund", "")
	call("CardService.EndCardSale", crewPath+"/card_sales/"+paid.Sale+":end", "")

	for name, c := range calls {
		if !answered[name] && !c.Stream() {
			t.Errorf("%s never succeeds: mend its line in schema_parity_calls_test.go, or call it here", name)
		}
	}
}
