package upstream_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestLeaseIsReadAndAMissingRouteIsRecognised(t *testing.T) {
	answers := make(chan any, 1)
	f := newCluster(t)
	f.origin("origin-1", func(w http.ResponseWriter, _ *http.Request) {
		switch a := (<-answers).(type) {
		case string:
			_, _ = io.WriteString(w, a)
		case error:
			fault.WriteProblem(w, fault.ProblemOf(a))
		}
	})
	c := f.client()
	ask := func(answer any) (lease.Terms, error) {
		answers <- answer
		return c.Lease(t.Context(), lease.Request{Video: "v", Windows: 2, Revision: "1", Grant: &model.Grant{}})
	}
	got, err := ask(`{"keys":"MDEyMzQ1Njc4OWFiY2RlZg==","revision":"2","term_ms":1500,"login_seconds":60}`)
	if err != nil || string(got.Keys) != "0123456789abcdef" || got.Revision != "2" || got.Term != 1500*time.Millisecond || got.LoginTTL != time.Minute {
		t.Errorf("%+v, %v", got, err)
	}
	if got, err := ask(`{"revision":"1","term_ms":1}`); err != nil || got.Keys != nil {
		t.Errorf("renewal: %+v, %v", got, err)
	}
	for answer, want := range map[any]fault.Kind{
		`{"revision":"2"}`:                                  fault.Unavailable,
		`{"keys":"AAAA","revision":"2"}`:                    fault.Unavailable,
		fault.New("origin", fault.NotFound, "no such path"): fault.Unsupported,
		fault.New("origin", fault.NotFound, "no video"):     fault.NotFound,
	} {
		if _, err := ask(answer); fault.KindOf(err) != want {
			t.Errorf("%v: %v, want %v", answer, err, want)
		}
	}
}

// fullDisk is an origin whose disk is full.
type fullDisk struct{}

func (fullDisk) Key(context.Context, model.VideoID, int, *model.Grant) ([]byte, error) {
	return nil, fault.New("origin", fault.Unavailable, `disk of "/srv/db" is full: 198 MiB free`)
}

func TestViewersReadNothingAboutTheDiskOfAnOrigin(t *testing.T) {
	_, err := upstream.SessionKeys{Keys: fullDisk{}}.Key(t.Context(), "v", 0, &model.Grant{})
	if p := fault.ProblemOf(err); p.Status != 503 || strings.Contains(p.Detail, "/srv") || strings.Contains(p.Detail, "MiB") {
		t.Errorf("%+v", p)
	}
}
