package upstream_test

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestPairingIsAddedAtTheFirstOrigin(t *testing.T) {
	p := model.Pairing{Code: "KTR482", Secret: []byte("s"), Video: "v", Until: time.Now().Add(time.Minute)}
	accepts := func(rw http.ResponseWriter, _ *http.Request) { rw.WriteHeader(http.StatusNoContent) }
	for name, c := range map[string]struct {
		first, second http.HandlerFunc
		want          fault.Kind // of the error; Internal for success
	}{
		"both run":           {accepts, accepts, fault.Internal},
		"the second is down": {accepts, refuses(fault.Unavailable), fault.Internal},
		"the code is in use": {refuses(fault.Conflict), accepts, fault.Conflict},
	} {
		cluster := newCluster(t)
		cluster.origin("origin-1", c.first)
		cluster.origin("origin-2", c.second)
		if err := cluster.client().AddPairing(t.Context(), p); c.want == fault.Internal && err != nil || c.want != fault.Internal && fault.KindOf(err) != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPairingComesFromTheFirstOriginByName(t *testing.T) {
	raw, err := json.Marshal(model.Pairing{Code: "KTR482", Version: 3, Login: []byte{1, 2}})
	if err != nil {
		t.Fatal(err)
	}
	asked := ""
	cluster := newCluster(t)
	cluster.origin("origin-2", refuses(fault.NotFound))
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		asked = r.URL.RequestURI()
		_, _ = rw.Write(raw)
	})
	got, err := cluster.client().Pairing(t.Context(), "KTR482", 2, "198.51.100.7/32")
	if err != nil || got.Version != 3 || len(got.Login) != 2 || asked != "/pairings/KTR482?after=2&network=198.51.100.7%2F32" {
		t.Errorf("%+v, %v, asked %q", got, err, asked)
	}
}
