package listener

import (
	"crypto/tls"
	"io"
	"net/http"
	"testing"

	"golang.org/x/net/http2"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const studioHost = "studio.films.test"

// withStudio adds a studio that answers with its name. At /events, it does so only when the listener stops.
func withStudio(c *Config) {
	stopping := make(chan struct{})
	answer := func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/events" {
			_ = http.NewResponseController(w).Flush()
			<-stopping
		}
		_, _ = io.WriteString(w, "studio")
	}
	c.Studio = &Studio{Host: studioHost, TLS: c.TLS, Handler: http.HandlerFunc(answer), Stopping: func() { close(stopping) }}
}

func TestEachRequestOfAReusedConnectionIsRoutedByItsHost(t *testing.T) {
	h := serve(t, withStudio)

	for protocol, connection := range h.transports() {
		for host, want := range map[string]string{
			"films.test":                 "ok",
			"127.0.0.1":                  "ok",
			"studio.films.test.bad.test": "ok",
			"studio.films.test":          "studio",
			"Studio.Films.Test.:443":     "studio",
			"localhost":                  "studio",
		} {
			r := h.request("/healthz")
			r.Host = host
			r.Header.Set("X-Forwarded-Host", studioHost)

			got, err := read(connection.RoundTrip(r))
			if err != nil || got != want {
				t.Errorf("%s over %s: %q, %v; want %q", host, protocol, got, err, want)
			}
		}
	}
}

func TestLocalhostIsNotTheStudioForOtherMachines(t *testing.T) {
	studio := Studio{Host: studioHost}
	if studio.owns(&http.Request{Host: "localhost", RemoteAddr: "192.0.2.7:40000"}) {
		t.Error("the request went to the studio")
	}
}

func TestStudioKeepsItsOwnCertificate(t *testing.T) {
	files, err := tlsutil.SelfSigned(t.TempDir(), studioHost)
	if err != nil {
		t.Fatal(err)
	}
	own, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	h := serve(t, func(c *Config) {
		withStudio(c)
		c.Studio.TLS = own.Public()
	})

	for name, want := range map[string]bool{studioHost: true, "films.test": false} {
		conn, err := tls.Dial("tcp", h.host, &tls.Config{ServerName: name, InsecureSkipVerify: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := conn.ConnectionState().PeerCertificates[0].Equal(own.Current().Leaf); got != want {
			t.Errorf("%s got the studio's certificate: %v, want %v", name, got, want)
		}
		conn.Close()
	}
}

func TestStudiosStreamsEndCleanlyWhenTheListenerStops(t *testing.T) {
	h := serve(t, func(c *Config) {
		withStudio(c)
		c.StopTimeout = testTimeout
	})
	r := h.request("/events")
	r.Host = studioHost
	response, err := h.transports()["h2"].RoundTrip(r)

	h.stop()

	if got, err := read(response, err); err != nil || got != "studio" {
		t.Errorf("the stream ended with %q, %v", got, err)
	}
}

// With an edge's window, an upload at a round trip of 100 ms would get 5 Mbit/s.
func TestSharedPortHasRoomForUploads(t *testing.T) {
	h := serve(t, withStudio)
	conn, err := tls.Dial("tcp", h.host, h.tls("h2"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, http2.ClientPreface); err != nil {
		t.Fatal(err)
	}

	frame, err := http2.NewFramer(conn, conn).ReadFrame()
	if err != nil {
		t.Fatal(err)
	}
	if window, _ := frame.(*http2.SettingsFrame).Value(http2.SettingInitialWindowSize); window != 1<<20 {
		t.Errorf("the window is %d bytes, want 1 MiB", window)
	}
}
