package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestNothingOfAnAnnouncedVideoIsServedEarly(t *testing.T) {
	slow(t)
	d := harness.Deploy(t)
	origin, err1 := d.Add("origin-1", netlab.Loopback, model.OriginRole, model.WatcherRole)
	edge, err2 := d.Add("edge-1", netlab.Loopback, model.EdgeRole)
	guest, err3 := viewer.NewWallet("guest")
	stranger, err4 := viewer.NewWallet("stranger")
	noError(t, err1, err2, err3, err4)
	origin.Config.Gateway.Enabled, edge.Config.Gateway.Enabled = true, true
	edge.Config.Edge.SegmentURL = "https://cdn.example"
	noError(t, d.Start(t.Context()))
	v := d.Announce(t, fmt.Sprintf(`{"allow":[%q]}`, guest.Address))
	facts := edge.Base + "/v1/videos/" + string(v.ID)
	wait.Eventually(t, "the edge announces it", func(ctx context.Context) error { return d.Served(ctx, facts) })

	cids := regexp.MustCompile(`baf[a-z2-7]{50,}`)
	want := func(status int, method, url string, header ...string) {
		t.Helper()
		a := send(t, d.HTTP(), method, url, header...)
		if a.Status != status || bytes.Contains(a.Body, []byte("m3u8")) || status == http.StatusOK && cids.Match(a.Body) {
			t.Errorf("%s %s: %d %.300q, want %d and no media", method, url, a.Status, a.Body, status)
		}
	}
	as := func(w harness.Wallet) []string {
		return []string{"Authorization", "Bearer " + d.Login(t, edge.Base, w)}
	}
	want(http.StatusOK, "GET", facts)
	want(http.StatusNotFound, "POST", facts+"/sessions?start=files", as(guest)...)
	early := facts + "/sessions?start=files&early=true"
	want(http.StatusUnauthorized, "POST", early)
	want(http.StatusForbidden, "POST", early, as(stranger)...)
	want(http.StatusConflict, "POST", early, as(guest)...)
	early = facts + "/sessions?start=files&early=session"
	want(http.StatusUnauthorized, "POST", early)
	want(http.StatusForbidden, "POST", early, as(stranger)...)
	patient := d.Viewer().Patient()
	waiting, err := patient.OpenEarly(t.Context(), edge.Base, d.Login(t, edge.Base, guest), string(v.ID))
	noError(t, err)

	if len(v.Manifest.Captions) == 0 {
		t.Fatal("the video has no captions to keep back")
	}
	manifest, err := json.Marshal(v.Manifest)
	noError(t, err)
	for _, cid := range cids.FindAllString(string(manifest), -1) {
		want(http.StatusNotFound, "GET", origin.Base+"/ipfs/"+cid+"?format=raw")
		want(http.StatusNotFound, "GET", edge.Base+"/ipfs/"+cid+"?format=raw")
	}
	r := v.Manifest.Renditions[0]
	pull := fmt.Sprintf("%s/segments/%s/%s/0/%s.m4s", edge.Base, v.ID, r.Name, r.Segments[0].CID)
	want(http.StatusNotFound, "GET", pull)
	files := []string{"key/0", "poster.jpg", r.Name + "/index.m3u8", r.Name + "/init.mp4", r.Name + "/0.m4s"}
	for _, file := range append(files, v.Manifest.Captions[0].Folder+"/0.vtt", "steering") {
		noError(t, patient.Refused(t.Context(), waiting.URL(file), http.StatusConflict, "upcoming"))
	}

	noError(t, d.Creator(t).Call(t.Context(), "POST", "/v1/videos/"+string(v.ID)+":publish", nil, nil))
	noError(t, patient.AwaitStart(t.Context(), waiting))
	for _, file := range files {
		noError(t, patient.Served(t.Context(), waiting.URL(file)))
	}
	for _, url := range []string{pull, origin.Base + "/ipfs/" + v.Manifest.Root + "?format=raw"} {
		wait.Eventually(t, url+" is served from then on", func(ctx context.Context) error { return d.Served(ctx, url) })
	}
}
