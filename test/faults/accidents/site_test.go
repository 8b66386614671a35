// Package accidents does to a site on one server what failing disks and broken copies do.
package accidents

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	adminPort = 13 // offset from --ports
	// An unfinished upload has received half of uploadBytes.
	uploadBytes = 20_000
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// site is a server made by `streamgate setup`, and what it has acknowledged.
type site struct {
	harness.Node
	dir     string
	program harness.Program
	client  *http.Client // all names lead to the server
	edge    string
	studio  string

	holder viewer.Wallet
	pass   string
	films  map[string][]byte // what the holder receives, by video
	events []string          // their ids
	upload string            // path of the unfinished one
}

// newSite returns a running site with a chain, a pass and its holder.
func newSite(t *testing.T) *site {
	block := ports.For(t)
	s := &site{dir: filepath.Join(t.TempDir(), "site"), films: map[string][]byte{}}
	s.AdminURL = "http://" + block.Addr(adminPort)
	s.edge = fmt.Sprintf("https://films.test:%d", block.Base)
	s.studio = fmt.Sprintf("https://studio.films.test:%d", block.Base)

	s.program = s.program.With("STREAMGATE_ORIGIN_WEBHOOK_NETWORKS=127.0.0.0/8") // admits a provider on loopback
	s.run(t, "setup", "films.test", "--self-signed", "--advertise", "127.0.0.1", "--data", s.dir, "--ports", strconv.Itoa(block.Base))
	s.program = s.program.With(fmt.Sprintf("STREAMGATE_SERVER=https://localhost:%d", block.Base),
		"STREAMGATE_CA="+s.path("secrets/ca.pem"), "STREAMGATE_TOKEN_FILE="+s.path("secrets/admin.token"))

	var trust harness.Cluster
	must(t, trust.Trust(s.path("secrets/ca.pem")))
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, block.Addr(0))
	}
	s.client = &http.Client{Transport: &http.Transport{TLSClientConfig: trust.TLS(), DialContext: dial, DisableKeepAlives: true}}

	s.start(t)
	s.addChain(t)
	s.addPass(t)
	return s
}

func (s *site) path(name string) string { return filepath.Join(s.dir, name) }

func (s *site) secret(name string) string {
	content, _ := os.ReadFile(s.path("secrets/" + name)) // its use fails
	return strings.TrimSpace(string(content))
}

func (s *site) run(t *testing.T, args ...string) string {
	t.Helper()
	out, _, err := s.program.Run(t.Context(), args...)
	must(t, err)
	return strings.TrimSpace(out)
}

// launch starts the node, which runs until the test ends at most.
func (s *site) launch(t *testing.T) {
	process, err := s.program.Start(filepath.Join(t.TempDir(), "serve.log"), "serve", "--config", s.path("streamgate.yaml"))
	must(t, err)
	t.Cleanup(process.Kill)
	s.Process = process
}

func (s *site) start(t *testing.T) {
	s.launch(t)
	must(t, s.AwaitReady(t.Context()))
}

// call makes a request to the API, which must succeed. Headers are pairs of name and value.
func (s *site) call(ctx context.Context, method, path, body string, headers ...string) (string, http.Header, error) {
	r, err := http.NewRequestWithContext(ctx, method, s.studio+path, strings.NewReader(body))
	if err != nil {
		return "", nil, err
	}
	headers = append([]string{"Authorization", "Bearer " + s.secret("admin.token"), "Content-Type", "application/json"}, headers...)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}

	response, err := s.client.Do(r)
	if err != nil {
		return "", nil, err
	}
	defer response.Body.Close()

	answer, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: status %d: %s", method, path, response.StatusCode, answer)
	}
	return string(answer), response.Header, err
}

// has returns a condition: the answer to a GET contains some texts, in any case.
func (s *site) has(path string, texts ...string) func(context.Context) error {
	return func(ctx context.Context) error {
		answer, _, err := s.call(ctx, http.MethodGet, path, "")
		for _, text := range texts {
			if err == nil && !strings.Contains(strings.ToLower(answer), strings.ToLower(text)) {
				err = fmt.Errorf("%s lacks %s: %.500s", path, text, answer)
			}
		}
		return err
	}
}

// addChain enters a chain as an owner does in the studio.
func (s *site) addChain(t *testing.T) {
	payer, err := operator.KeyFromHex(s.secret("paying.key"))
	must(t, err)
	chain, err := devchain.Start(t.Context(), devchain.Config{Addr: "127.0.0.1:0", ChainID: harness.ChainID, BlockTime: time.Second,
		Fund: []model.Address{payer.Address()}})
	must(t, err)
	t.Cleanup(func() { _ = chain.Close() })

	entry := fmt.Sprintf(`{"providers":[{"url":%q}]}`, chain.URL())
	wait.Eventually(t, "the chain has a fresh block, and is accepted", func(ctx context.Context) error {
		_, _, err := s.call(ctx, http.MethodPut, fmt.Sprint("/v1/setup/chains/", harness.ChainID), entry)
		return err
	})
	must(t, s.Await(t.Context(), s.has("/v1/checks", `"name":"chain","state":"ok"`)))
}

func (s *site) addPass(t *testing.T) {
	var err error
	s.holder, err = viewer.NewWallet("holder")
	must(t, err)
	wallets := filepath.Join(t.TempDir(), "wallets.txt")
	must(t, os.WriteFile(wallets, []byte(s.holder.Address+"\n"), 0o600))

	s.pass = s.run(t, "passes", "create", "Club")
	s.run(t, "passes", "give", s.pass, wallets)
}

// addVideo publishes a video for the holder, who watches it.
func (s *site) addVideo(t *testing.T) {
	gate := filepath.Join(t.TempDir(), "gate.json")
	must(t, os.WriteFile(gate, fmt.Appendf(nil, `{"any":[{"erc721":{"chain":%d,"contract":%q}}]}`, harness.ChainID, s.pass), 0o600))
	id := strings.Fields(s.run(t, "video", "upload", harness.Film(t, "320x180", 2), "--title", "Film", "--gate", gate, "--wait"))[0]
	s.run(t, "video", "publish", id)

	wait.Eventually(t, "the holder watches", func(ctx context.Context) (err error) {
		s.films[id], err = s.watch(ctx, id)
		return err
	})
	must(t, s.Await(t.Context(), s.has(eventsPath, id)))

	answer, _, err := s.call(t.Context(), http.MethodGet, eventsPath, "")
	must(t, err)
	s.events = eventID.FindAllString(answer, -1)
	if len(s.events) == 0 {
		t.Fatalf("no events in %s", answer)
	}
}

const eventsPath = "/v1/events?page_size=100"

var eventID = regexp.MustCompile(`"id":"[^"]+"`)

func (s *site) addUnfinishedUpload(t *testing.T) {
	_, header, err := s.call(t.Context(), http.MethodPost, "/v1/uploads", strings.Repeat("x", uploadBytes/2), "Tus-Resumable", "1.0.0",
		"Upload-Length", strconv.Itoa(uploadBytes), "Content-Type", "application/offset+octet-stream", "Upload-Metadata", "title RmlsbQ==")
	must(t, err)
	s.upload = header.Get("Location")
}

// watch signs the holder in, and returns a whole rendition, decrypted.
func (s *site) watch(ctx context.Context, video string) ([]byte, error) {
	v := viewer.Client{HTTP: s.client, ChainID: harness.ChainID}
	session, err := v.Watch(ctx, s.edge, s.holder, video)
	if err != nil {
		return nil, err
	}

	renditions, err := v.Renditions(ctx, session)
	if err != nil {
		return nil, err
	}
	return v.Save(ctx, session, path.Dir(renditions[0]))
}

// assertServesEverything checks all that the site has acknowledged, apart from the upload.
func (s *site) assertServesEverything(t *testing.T) {
	t.Helper()
	for id, want := range s.films {
		must(t, s.Await(t.Context(), func(ctx context.Context) error {
			got, err := s.watch(ctx, id)
			if err == nil && !bytes.Equal(got, want) {
				err = fmt.Errorf("%w: video %s has changed", wait.ErrPermanent, id)
			}
			return err
		}))

		// The edge may have played it from its cache.
		s.run(t, "video", "export", id, "-o", filepath.Join(t.TempDir(), "film.car"))
	}

	must(t, s.has(eventsPath, s.events...)(t.Context()))
	must(t, s.has("/v1/passes", s.pass)(t.Context()))
	must(t, s.Await(t.Context(), s.has("/v1/passes/"+s.pass+"/holders", s.holder.Address)))
}

// uploadOffset returns where the unfinished upload resumes.
func (s *site) uploadOffset(ctx context.Context) (int, error) {
	_, header, err := s.call(ctx, http.MethodHead, s.upload, "", "Tus-Resumable", "1.0.0")
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(header.Get("Upload-Offset"))
}
