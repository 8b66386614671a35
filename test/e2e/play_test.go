package e2e

import (
	"context"
	"encoding/json"
	"net/http"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestFFmpegPlaysTheWholeVideo(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	if err := demo.Served(t.Context(), s.HLS); err != nil { // ffmpeg does not wait for a session that opened suspended
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), wait.HangBound)
	defer cancel()
	out, err := exec.CommandContext(ctx, "ffmpeg", "-hide_banner", "-nostdin", "-v", "error", "-ca_file", demo.CA, "-tls_verify", "1",
		"-i", s.HLS, "-map", "0:v:0", "-map", "0:a:0", "-f", "null", "-progress", "pipe:1", "-").CombinedOutput()
	if err != nil {
		t.Fatalf("ffmpeg: %v\n%s", err, out)
	}
	frames := regexp.MustCompile(`frame=(\d+)`).FindAllStringSubmatch(string(out), -1)
	if len(frames) == 0 {
		t.Fatalf("no frames:\n%s", out)
	}
	if n, _ := strconv.Atoi(frames[len(frames)-1][1]); n != 480 {
		t.Errorf("played %d frames of a 20 s video at 24 frames a second, want 480", n)
	}
}

// playlist returns the URIs of a playlist as absolute URLs.
func (d *site) playlist(t *testing.T, url string) []string {
	t.Helper()
	var out []string
	for _, uri := range viewer.URIs([]byte(d.get(t, url))) {
		out = append(out, join(t, url, uri))
	}
	return out
}

// segments returns the media segments of a session's first rendition.
func (d *site) segments(t *testing.T, s harness.Session) []string {
	t.Helper()
	return d.playlist(t, d.playlist(t, s.HLS)[0])
}

func TestSegmentsAreServedOverHTTP3(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	segs := demo.segments(t, s)
	over2, err := demo.Get(t.Context(), segs[0])
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(over2.Header.Get("Alt-Svc"), "h3=") {
		t.Errorf("Alt-Svc %q does not announce h3", over2.Header.Get("Alt-Svc"))
	}
	tr := &http3.Transport{TLSClientConfig: demo.TLS()}
	defer tr.Close()
	over3 := send(t, &http.Client{Transport: tr}, http.MethodGet, segs[0])
	if over3.Status != 200 || string(over3.Body) != string(over2.Body) || len(over3.Body) == 0 {
		t.Fatalf("status %d and %d bytes over HTTP/3, %d bytes over HTTP/2", over3.Status, len(over3.Body), len(over2.Body))
	}
}

// Only BBR measures a delivery rate.
func TestBuiltProgramSendsHTTP3WithBBR(t *testing.T) {
	demo := shared(t)
	segment := demo.segments(t, demo.Watch(t, demo.Edges[0], demo.alice).At(demo.Edges[0]))[0]
	transport := &http3.Transport{TLSClientConfig: demo.TLS()}
	defer transport.Close()

	wait.Until(t, "the edge reports a delivery rate", func() bool {
		send(t, &http.Client{Transport: transport}, http.MethodGet, segment)
		return demo.metric(t, "edge-1", "streamgate_edge_quic_delivery_rate_bits_sum") > 0
	})
}

func TestDeniedViewerLearnsWhatTheGateRequires(t *testing.T) {
	demo := shared(t)
	bob := demo.bob
	edge := demo.Edges[0]
	token := demo.Login(t, edge, bob)
	a := send(t, demo.HTTP(), http.MethodPost, edge+"/v1/videos/"+demo.Video+"/sessions", "Authorization", "Bearer "+token)
	var p fault.Problem
	if err := json.Unmarshal(a.Body, &p); err != nil {
		t.Fatal(err)
	}
	if a.Status != http.StatusForbidden || p.Rule == "" || p.Satisfy == "" || p.Receipt == nil {
		t.Fatalf("status %d, problem %+v", a.Status, p)
	}
	receipt, err := json.Marshal(p.Receipt)
	if err != nil {
		t.Fatal(err)
	}
	demo.verifyReceipt(t, receipt, "denial")
}

// verifyReceipt checks a receipt with the streamgate command.
func (d *site) verifyReceipt(t *testing.T, receipt []byte, decision string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), d.Bin, "session", "verify", "-", "--ca", d.CA)
	cmd.Stdin = strings.NewReader(string(receipt))
	out, err := cmd.CombinedOutput()
	if err != nil || !strings.HasPrefix(string(out), "valid: "+decision) {
		t.Fatalf("receipt %s: %v\n%s", receipt, err, out)
	}
}

func TestNonceIsValidOnceInTheWholeCluster(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	ch := demo.Challenge(t, demo.Edges[0], alice)
	in := map[string]string{"message": ch.Message, "signature": harness.Sign(t, alice, ch.Message)}
	type result struct{ err error }
	results := make(chan result, 8)
	for i := range cap(results) {
		api := demo.API(t, demo.Edges[i%2], "")
		go func() { results <- result{api.Call(t.Context(), "POST", "/v1/auth/verify", in, nil)} }()
	}
	won := 0
	for range cap(results) {
		r := <-results
		switch kind := fault.KindOf(r.err); {
		case r.err == nil:
			won++
		case kind != fault.Unauthorized && kind != fault.Conflict:
			t.Errorf("refused as %v: %v", kind, r.err)
		}
	}
	if won != 1 {
		t.Fatalf("one signature was accepted %d times", won)
	}
}

func TestSignatureOfAnotherWalletIsRejected(t *testing.T) {
	demo := shared(t)
	ch := demo.Challenge(t, demo.Edges[0], demo.alice)
	in := map[string]string{"message": ch.Message, "signature": harness.Sign(t, demo.bob, ch.Message)}
	err := demo.API(t, demo.Edges[0], "").Call(t.Context(), "POST", "/v1/auth/verify", in, nil)
	if fault.KindOf(err) != fault.Unauthorized {
		t.Fatalf("got %v", err)
	}
}
