package upgrade

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// The new build opens all that the older release stored, and the older release still opens it afterwards.
func TestStoredDataOpensWhole(t *testing.T) {
	was, now := builds(t)
	if was.name == firstRelease {
		t.Skip("the first release has no series, keys, webhooks or events; `make upgrade-drill` compares its data")
	}
	s := start(t, was, now)
	check, finish := s.everyKind(t)
	s.upgradeAll(t)
	check(now)
	finish()
	s.run(t, "origin-1", was)
	check(was)
}

// upgradeAll restarts all nodes with the new build.
func (s *site) upgradeAll(t *testing.T) {
	t.Helper()
	for _, node := range []string{"origin-1", watcherName, "edge-1", "edge-2"} {
		s.run(t, node, s.now)
	}
}

// everyKind stores data of each kind that release 0.2 has; passes, shows and AV1 have their own tests. Check verifies
// it with the build that the origin runs, and finish completes an upload that was begun.
func (s *site) everyKind(t *testing.T) (check func(build), finish func()) {
	t.Helper()
	s.fill(t)
	key := s.fillStudio(t)
	closed := s.Watch(t, s.Edges[0], s.season)
	if err := s.Viewer().Close(t.Context(), closed); err != nil {
		t.Fatal(err)
	}
	stored := s.store(t)
	before, records := s.inventory(t), s.records(t)
	if len(before.videos) < 5 || len(before.content) != 2 {
		t.Fatalf("%d videos, %d of them published", len(before.videos), len(before.content))
	}
	check = func(b build) {
		t.Helper()
		s.settle(t)
		after := s.inventory(t)
		if diff := gocmp.Diff(before.content, after.content); diff != "" || before.archive != after.archive {
			t.Errorf("%s serves other content, or exports archive %s instead of %s:\n%s", b.name, after.archive, before.archive, diff)
		}
		for _, lost := range missing("videos", before.videos, after.videos) {
			t.Errorf("%s: %s", b.name, lost)
		}
		// A series has its watch_url only when the restarted origin sees the first edge again.
		wait.Eventually(t, b.name+" lists every record", func(context.Context) error {
			if lost := missing("", records, s.records(t)); len(lost) > 0 {
				return errors.New(strings.Join(lost, "\n"))
			}
			return nil
		})
		stored.check(t, s)
		if err := s.API(t, s.Origin, key).Call(t.Context(), http.MethodGet, "/v1/videos", nil, nil); err != nil {
			t.Errorf("%s rejects the API key: %v", b.name, err)
		}
		for _, edge := range s.Edges {
			if err := s.Refused(t.Context(), closed.At(edge).HLS, http.StatusNotFound, "not-found"); err != nil {
				t.Errorf("%s, a closed session at %s: %v", b.name, edge, err)
			}
		}
	}
	return check, func() {
		t.Helper()
		stored.finish(t, s)
		delete(before.videos, stored.video)
	}
}

// fillStudio stores a record of each kind that creators make, and returns the secret of an API key.
func (s *site) fillStudio(t *testing.T) string {
	t.Helper()
	api := s.Creator(t)
	var key struct{ Secret string }
	err := errors.Join(
		api.Call(t.Context(), http.MethodPost, "/v1/keys", map[string]any{"name": "website", "scopes": []string{"videos:read"}}, &key),
		api.Call(t.Context(), http.MethodPost, "/v1/series", map[string]any{"title": "A course", "description": "Two lessons"}, nil),
		api.Call(t.Context(), http.MethodPost, "/v1/invitations", map[string]any{"name": "Ada", "role": "editor"}, nil),
		// No video is deleted, so nothing is sent to this URL.
		api.Call(t.Context(), http.MethodPost, "/v1/webhooks", map[string]any{"url": s.Origin + "/hook", "types": []string{"video.deleted"}}, nil),
		api.Call(t.Context(), http.MethodPatch, "/v1/videos/"+s.gated, map[string]any{"description": "Two\nlines", "metadata": map[string]string{"course": "7"},
			"chapters": []any{map[string]any{"start": 0, "title": "Start"}, map[string]any{"start": 6, "title": "End"}}}, nil),
		api.Send(t.Context(), http.MethodPost, "/v1/videos/"+s.public+"/captions?language=de", "application/x-subrip", []byte("1\n00:00:01,000 --> 00:00:02,000\nÜber uns\n"), nil),
	)
	if err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "the captions are packaged", func(ctx context.Context) error {
		var list struct {
			Captions []struct{}
			Pending  bool
		}
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+s.public+"/captions", nil, &list)
		if err == nil && (list.Pending || len(list.Captions) == 0) {
			err = fmt.Errorf("%+v", list)
		}
		return err
	})
	return key.Secret
}

// records returns the items of the API's lists, by path. No list may be empty.
func (s *site) records(t *testing.T) map[string]any {
	t.Helper()
	out := map[string]any{}
	for path, field := range map[string]string{
		"/v1/keys?": "keys", "/v1/series?": "series", "/v1/invitations?": "invitations", "/v1/webhooks?": "webhooks", "/v1/audit?": "lines",
		"/v1/events?type=video.published&": "events", "/v1/events?type=access.granted&": "events", "/v1/videos/" + s.public + "/captions?": "captions",
	} {
		wait.Eventually(t, path+" lists something", func(ctx context.Context) error {
			var all []any
			for next, first := "", true; first || next != ""; first = false {
				var page map[string]any
				if err := s.Creator(t).Call(ctx, http.MethodGet, path+"page_size=200&page_token="+url.QueryEscape(next), nil, &page); err != nil {
					return err
				}
				items, _ := page[field].([]any)
				all = append(all, items...)
				if next, _ = page["next_page_token"].(string); len(items) == 0 {
					break
				}
			}
			if out[path] = all; len(all) == 0 {
				return fmt.Errorf("no %s", field)
			}
			return nil
		})
	}
	return out
}

// missing lists what the JSON value was has and is lacks. Further fields and items are fine, and so is
// a field that was null.
func missing(at string, was, is any) (out []string) {
	switch was := was.(type) {
	case nil:
	case map[string]any:
		fields, _ := is.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(was)) {
			out = append(out, missing(at+" "+name, was[name], fields[name])...)
		}
	case []any:
		items, _ := is.([]any)
		for _, item := range was {
			if !slices.ContainsFunc(items, func(other any) bool { return len(missing(at, item, other)) == 0 }) {
				out = append(out, fmt.Sprintf("%s lacks %.600s", at, fmt.Sprint(item)))
			}
		}
	default:
		if was != is {
			out = append(out, fmt.Sprintf("%s was %v, is %v", at, was, is))
		}
	}
	return out
}
