package upstream_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// firstReleaseRequest has the fields of a request for one key, or for several, that origins of the
// first release know.
type firstReleaseRequest struct {
	Session, Video, Request_id string
	Window                     int
	Wallet                     model.Wallet
	Receipt                    struct {
		Decision, Rule, Wallet, Video, Decided_at, Node string
		Chain_id, Block_number                          uint64
		Block_hash                                      model.Hash
	}
	Keys []firstReleaseRequest
}

func TestOriginOfTheFirstReleaseGetsNoNewFields(t *testing.T) {
	cluster := newCluster(t)
	o := cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		var in firstReleaseRequest
		dec := json.NewDecoder(r.Body)
		dec.DisallowUnknownFields()
		if err := dec.Decode(&in); err != nil {
			fault.WriteProblem(rw, fault.ProblemOf(fault.New("origin", fault.Invalid, "%s", strings.TrimPrefix(err.Error(), "json: "))))
			return
		}
		batch := len(in.Keys) == 1
		if batch {
			in = in.Keys[0]
		}
		if in.Session != "s1" || in.Receipt.Video != "v1" || in.Receipt.Block_number != 1<<63+1 {
			t.Errorf("%+v", in)
		}
		if batch {
			_ = json.NewEncoder(rw).Encode(map[string]any{"keys": []any{accepted(requestedKey{})}})
			return
		}
		_, _ = rw.Write([]byte(keyOf(0)))
	})
	c := cluster.client()
	g := &model.Grant{Session: "s1", Receipt: &model.Receipt{Video: "v1", BlockNumber: 1<<63 + 1, More: `"later":{"a":1},"more":[2]`}}
	for i, want := range []int32{3, 4} { // each new field is rejected once
		key, err := c.Key(t.Context(), "v1", 0, g)
		if err != nil || string(key) != keyOf(0) {
			t.Fatalf("key %q, %v", key, err)
		}
		if n := o.requests.Load(); n != want {
			t.Errorf("after key %d the origin has %d requests, want %d", i, n, want)
		}
	}
}

func TestOriginThatRejectsEveryFieldIsNotAskedForEver(t *testing.T) {
	cluster := newCluster(t)
	o := cluster.origin("origin-1", func(rw http.ResponseWriter, _ *http.Request) {
		fault.WriteProblem(rw, fault.ProblemOf(fault.New("origin", fault.Invalid, `unknown field "x"`)))
	})
	_, err := cluster.client().Key(t.Context(), "v1", 0, &model.Grant{Session: "s1", Receipt: &model.Receipt{Video: "v1"}})
	if fault.KindOf(err) != fault.Invalid || o.requests.Load() > 20 {
		t.Errorf("%d requests: %v", o.requests.Load(), err)
	}
}

func TestUnknownFieldsOfResponsesAreIgnored(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", func(rw http.ResponseWriter, _ *http.Request) {
		_, _ = rw.Write([]byte(`{"later":1,"id":"v1","title":"t","version":2,"gate":{"public":true},"manifest":{"later":[1],"video":"v1","key_windows":3}}`))
	})
	v, err := cluster.client().Facts(t.Context(), "v1", false)
	if err != nil || v.Version != 2 || v.Manifest.KeyWindows != 3 {
		t.Errorf("%+v, %v", v, err)
	}
}
