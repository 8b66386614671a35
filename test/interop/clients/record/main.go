// Command record writes down what the command line of a release says to an origin of that release, and
// what it is answered. Run it with test/interop/clients/record.sh.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/interop/clients"
)

// secrets matches keys and links of the demo. They are useless once it has ended, but a reader of the recording
// cannot know that.
var secrets = regexp.MustCompile(`(sg_live_|sg_test_|whsec_|#invitation=|[?]link=)[A-Za-z0-9_+/=-]+`)

// verbTime is the time limit of a command.
const verbTime = time.Minute

func main() {
	bin := flag.String("bin", "", "the streamgate binary of the release")
	out := flag.String("out", "", "the file with the conversation")
	verbs := flag.String("verbs", "test/interop/clients/testdata/verbs.txt", "the commands")
	flag.Parse()
	if err := run(*bin, *verbs, *out); err != nil {
		log.Fatal(err)
	}
}

func run(bin, verbsFile, out string) (err error) {
	verbs, err := clients.Verbs(verbsFile)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "record")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	sample, err := clients.Sample(dir)
	if err != nil {
		return err
	}
	c, err := harness.StartBinary(bin, sample)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	values := clients.Of(c)
	files, err := clients.Files(dir, values)
	if err != nil {
		return err
	}
	p, err := listen(dir, c, values)
	if err != nil {
		return err
	}
	defer p.server.Close()
	for _, verb := range verbs {
		p.begin(verb)
		args := strings.Split(files.Fill(values.Fill(verb)), " ")
		ctx, cancel := context.WithTimeout(context.Background(), verbTime)
		cmd := exec.CommandContext(ctx, bin, append(args, "--server", p.url, "--ca", p.ca)...)
		cmd.Env = append(os.Environ(), "STREAMGATE_TOKEN="+c.AdminToken)
		_, err := cmd.Output()
		cancel()
		log.Printf("%s: %d requests, %v", verb, p.count(), err)
		if failed := (*exec.ExitError)(nil); errors.As(err, &failed) {
			fmt.Fprintf(os.Stderr, "%.400s\n", failed.Stderr) // some verbs are meant to fail
		}
		files["made"] = p.uploaded()
	}
	return clients.Save(out, p.all)
}

// proxy stands between the command line and the origin.
type proxy struct {
	url, ca string
	server  *http.Server
	values  clients.Values

	mu   sync.Mutex // guards the fields below
	verb string
	from int // where the exchanges of verb begin
	all  []clients.Exchange
}

func listen(dir string, c *harness.Cluster, values clients.Values) (*proxy, error) {
	ca, err := tlsutil.NewAuthority(dir)
	if err != nil {
		return nil, err
	}
	files, err := ca.Public("proxy", "127.0.0.1")
	if err != nil {
		return nil, err
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	origin, err := url.Parse(c.Origin)
	if err != nil {
		return nil, err
	}
	p := &proxy{url: "https://" + l.Addr().String(), ca: filepath.Clean(ca.CAFile()), values: values}
	forward := &httputil.ReverseProxy{Transport: c.HTTP().Transport, ModifyResponse: p.answered,
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(origin) }}
	p.server = &http.Server{TLSConfig: certs.Public(), ReadHeaderTimeout: verbTime, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		forward.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), bodyKey{}, body)))
	})}
	go func() { _ = p.server.ServeTLS(l, "", "") }() // ends with Close
	return p, nil
}

type bodyKey struct{}

func (p *proxy) begin(verb string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.verb, p.from = verb, len(p.all)
}

// uploaded returns the id of the video that was uploaded.
func (p *proxy) uploaded() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, e := range p.all {
		if id := e.Headers["Streamgate-Video"]; id != "" {
			return id
		}
	}
	return ""
}

func (p *proxy) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.all) - p.from
}

// answered keeps an exchange. The body of a stream is not kept, because it may not end.
func (p *proxy) answered(resp *http.Response) error {
	sent, _ := resp.Request.Context().Value(bodyKey{}).([]byte)
	e := clients.Exchange{Method: resp.Request.Method, Path: p.values.Hide(resp.Request.URL.RequestURI()), Body: []byte(p.values.Hide(string(sent))),
		Status: resp.StatusCode, Header: p.headers(resp.Request.Header, clients.Sent), Headers: p.headers(resp.Header, clients.Read)}
	if strings.Contains(resp.Header.Get("Content-Type"), "json") {
		answer, err := io.ReadAll(resp.Body)
		if err != nil {
			return err
		}
		resp.Body = io.NopCloser(bytes.NewReader(answer))
		e.Answer = json.RawMessage(secrets.ReplaceAllString(p.values.Hide(string(bytes.TrimSpace(answer))), "${1}0"))
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	e.Verb = p.verb
	if last := len(p.all) - 1; last >= p.from && e.Method == http.MethodGet && p.all[last].Method == e.Method && p.all[last].Path == e.Path {
		p.all[last] = e // the client waits for something: its last answer counts
		return nil
	}
	p.all = append(p.all, e)
	return nil
}

func (p *proxy) headers(from http.Header, names []string) map[string]string {
	out := map[string]string{}
	for _, name := range names {
		if v := from.Get(name); v != "" {
			out[name] = p.values.Hide(v)
		}
	}
	return out
}
