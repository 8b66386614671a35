package edgeapi_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// The store's only key, of window 3, belongs to the first file.
func TestKeysOfAnEarlierFileAreOnlyForItsSessionsUnderItsGate(t *testing.T) {
	const public = `{"public":true}`
	o := start(t)
	o.publish()
	edge := o.client(o.certs("edge-1", model.EdgeRole))
	watcher, err := receipt.NewSigner("watcher-1", o.certs("watcher-1", model.WatcherRole).Current)
	must(t, err)
	holder := signIn(t, "watch.example")
	proof, err := watcher.Prove(json.RawMessage(theGate), holder.wallet, model.Hash{}, model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 7}}}, time.Hour)
	must(t, err)
	change := func(do func(*model.Video)) {
		v, err := o.catalog.Get(t.Context(), "v1")
		must(t, err)
		do(&v)
		_, err = o.catalog.Put(t.Context(), v)
		must(t, err)
	}
	// File is what the edge says of the session.
	want := func(status int, what string, session model.SessionID, file int, proves bool) {
		t.Helper()
		wish := map[string]any{"video": "v1", "window": 3, "session": session, "wallet": holder.wallet, "file_number": file}
		if proves {
			wish["login"], wish["proof"] = holder.login, proof
		}
		got, k := 200, o.requestKey(t, edge, wish)
		if k.Problem != nil {
			got = k.Problem.Status
		}
		if got != status || (k.Key != nil) != (status == 200) {
			t.Errorf("%s: %d %+v, want %d", what, got, k.Problem, status)
		}
	}
	first, second := model.NewSessionID("").ForFile(1), model.NewSessionID("").ForFile(2)

	change(func(v *model.Video) { v.Manifest = &model.Manifest{KeyWindows: 3} })
	want(404, "a key of a file that is being packaged", first, 1, true)
	change(func(v *model.Video) { v.Manifest = &model.Manifest{Root: "film", KeyWindows: 4} })
	want(200, "before the replacement", first, 1, true)

	change(func(v *model.Video) {
		v.Manifest, v.Previous = &model.Manifest{Root: "trailer", Cut: 2, FirstWindow: 4, KeyWindows: 6}, []model.OldCut{{Root: "film"}}
	})
	want(200, "its session", first, 1, true)
	want(200, "its session, whose id names no file", model.NewSessionID(""), 1, true)
	want(401, "a newcomer", second, 2, true)
	want(401, "a newcomer whose edge names the earlier file", second, 1, true)

	change(func(v *model.Video) { v.Gate = json.RawMessage(public) })
	want(200, "its session, after the gate became public", first, 1, true)
	want(403, "its session without the right", first, 1, false)
	want(401, "a guest", second, 2, false)

	change(func(v *model.Video) {
		v.Manifest, v.Previous = &model.Manifest{Root: "third", Cut: 3, FirstWindow: 6, KeyWindows: 8}, []model.OldCut{{Root: "film"}, {Root: "trailer"}}
	})
	want(200, "its session, after another replacement", first, 1, true)
	want(401, "a session of the second file", second, 2, true)

	change(func(v *model.Video) { v.Previous = nil })
	want(401, "its session, after the drop", first, 1, true)
}
