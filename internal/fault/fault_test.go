package fault_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

func TestKindAndFieldSurviveWrapping(t *testing.T) {
	inner := fault.At("gate.Parse", fault.Invalid, "/any/0", "empty list %d", 3)
	err := fault.Wrap("api.SetGate", fmt.Errorf("video x: %w", inner))
	if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "/any/0" || fault.Detail(err) != "empty list 3" {
		t.Fatalf("kind %v, field %q, detail %q", fault.KindOf(err), fault.FieldOf(err), fault.Detail(err))
	}
	if !strings.HasPrefix(err.Error(), "api.SetGate: video x: gate.Parse: ") {
		t.Fatalf("trail %q", err)
	}
}

func TestWrapOfNilIsNil(t *testing.T) {
	if fault.Wrap("op", nil) != nil || fault.As("op", fault.Invalid, nil) != nil {
		t.Fatal("made an error from nil")
	}
}

func TestInternalErrorsHaveNoDetail(t *testing.T) {
	p := fault.ProblemOf(fault.Wrap("kv.Get", errors.New("disk /dev/sda1 is broken")))
	if p.Status != http.StatusInternalServerError || p.Detail != "" {
		t.Fatalf("%+v", p)
	}
}

func TestProblemRoundTripKeepsTheKind(t *testing.T) {
	for _, kind := range []fault.Kind{fault.Invalid, fault.Revoked, fault.Stale, fault.Expired, fault.Conflict, fault.TooMany, fault.Corrupt} {
		rec := httptest.NewRecorder()
		fault.WriteProblem(rec, fault.ProblemOf(fault.At("op", kind, "/x", "because")))
		resp := rec.Result()
		err := fault.FromResponse("client", resp)
		if fault.KindOf(err) != kind || fault.FieldOf(err) != "/x" || fault.Detail(err) != "because" {
			t.Errorf("%v came back as %v", kind, err)
		}
		if retry := resp.Header.Get("Retry-After"); (retry != "") != (kind == fault.Stale || kind == fault.TooMany) {
			t.Errorf("%v: Retry-After %q", kind, retry)
		}
	}
}

func TestOtherResponsesGetTheKindOfTheirStatus(t *testing.T) {
	for status, want := range map[int]fault.Kind{404: fault.NotFound, 410: fault.NotFound, 409: fault.Conflict, 418: fault.Internal} {
		resp := &http.Response{StatusCode: status, Status: http.StatusText(status), Body: io.NopCloser(strings.NewReader("<html>"))}
		if err := fault.FromResponse("client", resp); fault.KindOf(err) != want {
			t.Errorf("%d: %v", status, err)
		}
	}
}

func TestRetryAfterIsSpread(t *testing.T) {
	for name, tc := range map[string]struct {
		before   func(http.Header)
		from, to int
	}{
		"too many": {func(http.Header) {}, 1, 3},
		"full":     {fault.RetryWhenFull, 2, 10},
	} {
		seen := map[string]bool{}
		for range 1000 {
			rec := httptest.NewRecorder()
			tc.before(rec.Header())
			fault.WriteProblem(rec, fault.ProblemOf(fault.New("op", fault.TooMany, "because")))
			seen[rec.Header().Get("Retry-After")] = true
		}
		for s := tc.from; s <= tc.to; s++ {
			if !seen[strconv.Itoa(s)] {
				t.Errorf("%s: 1000 responses without Retry-After %d", name, s)
			}
		}
		if len(seen) != tc.to-tc.from+1 {
			t.Errorf("%s: %v", name, seen)
		}
	}
}

func TestPeopleReadNoAddressesOfServers(t *testing.T) {
	refused := &url.Error{Op: "Post", URL: "https://10.0.0.3:10003/keys", Err: &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}}
	hidden := fault.Wrap("edge.Key", fault.Hide("upstream.do", fault.Unavailable, "the origin did not answer: try again", refused))
	for want, err := range map[string]error{
		"the origin did not answer: try again":          hidden,
		"an upstream server did not respond: try again": fault.As("upstream.do", fault.Unavailable, refused),
		"the watcher has 3 questions":                   fault.New("ask", fault.Unavailable, "the watcher has 3 questions"),
		"no answer from the watcher: " + io.EOF.Error(): fault.New("ask", fault.Unavailable, "no answer from the watcher: %w", io.EOF),
	} {
		if p := fault.ProblemOf(err); p.Detail != want || p.Status != http.StatusServiceUnavailable {
			t.Errorf("%v: the response says %q with status %d, want %q", err, p.Detail, p.Status, want)
		}
	}
	if !strings.Contains(hidden.Error(), "10.0.0.3:10003") || !strings.Contains(fault.Detail(hidden), "10.0.0.3:10003") {
		t.Errorf("operators read %q and %q, without the address", hidden, fault.Detail(hidden))
	}
	if fault.Hide("op", fault.Unavailable, "says", nil) != nil {
		t.Error("made an error from nil")
	}
}
