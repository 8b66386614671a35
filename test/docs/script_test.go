package docs

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// The script of docs/embedding.md signs a viewer in and opens a session, as it is printed there.
func TestScriptForOwnPagesWatches(t *testing.T) {
	tier.Needs(t, "node")
	text, err := os.ReadFile(filepath.Join(root, "docs/embedding.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, script, _ := strings.Cut(string(text), "```js\n")
	script, _, _ = strings.Cut(script, "```")
	edge := httptest.NewServer(standIn(t))
	defer edge.Close()
	out, err := exec.CommandContext(t.Context(), "node", "--input-type=module", "-e", script+`
const edge = process.argv[1]
const token = await signIn(edge, '0xalice', 1, async (message) => 'signed ' + message)
console.log((await watch(edge, 'film', token)).hls)
await watch(edge, 'film').catch((err) => console.log(err.message, err.cause.status))`, edge.URL).CombinedOutput()
	if got, want := string(out), "/play/x/master.m3u8\nhold token 7 403\n"; err != nil || got != want {
		t.Errorf("got %q, %v: want %q", got, err, want)
	}
}

// standIn answers like an edge with one viewer.
func standIn(t *testing.T) http.Handler {
	body := func(r *http.Request) (in struct {
		Address, Message, Signature string
		ChainID                     int `json:"chain_id"`
	}) {
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			t.Error(err)
		}
		return in
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/auth/nonce", func(w http.ResponseWriter, r *http.Request) {
		in := body(r)
		fmt.Fprintf(w, `{"message":"%s on %d"}`, in.Address, in.ChainID)
	})
	mux.HandleFunc("POST /v1/auth/verify", func(w http.ResponseWriter, r *http.Request) {
		if in := body(r); in.Message != "0xalice on 1" || in.Signature != "signed 0xalice on 1" {
			t.Errorf("verify was called with %+v", in)
		}
		fmt.Fprint(w, `{"token":"t"}`)
	})
	mux.HandleFunc("POST /v1/videos/film/sessions", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer t" {
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprint(w, `{"status":403,"satisfy":"hold token 7"}`)
			return
		}
		w.WriteHeader(http.StatusCreated)
		fmt.Fprint(w, `{"hls":"/play/x/master.m3u8"}`)
	})
	return mux
}
