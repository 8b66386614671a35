package pairing

import (
	"context"
	"net/http"
	"net/netip"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

const (
	// codeTTL is how long a code can be typed and the message be signed.
	codeTTL = 10 * time.Minute
	// interval is how long a screen should wait between two requests that do not wait themselves.
	interval = 5 * time.Second
	// longestWait is how long a request waits for news. Proxies cut connections that are silent for
	// 30 s or more.
	longestWait = 20 * time.Second
	maxAgent    = 200 // bytes of a User-Agent that are kept
	// attempts limits how often a change is repeated because another one came first.
	attempts = 4
)

// Config configures a Service. Country may be nil.
type Config struct {
	Store    Store
	Messages Messages
	Logins   Logins
	Videos   Videos
	Rights   Rights
	// Country returns the ISO 3166 code of the country of an address, empty if it is unknown.
	Country func(netip.Addr) string
	// BaseURL returns the URL at which the client reached this edge, without a path.
	BaseURL func(*http.Request) string
	// Public reports whether a video needs no login.
	Public func(*model.PublicVideo) bool
	// Stopping is done when the server stops. That ends waiting requests.
	Stopping context.Context
	Log      *zap.Logger
}

// Service has the handlers for both sides of a pairing. Safe for concurrent use.
type Service struct{ Config }

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg} }

// deviceInfo is what one device learns about the other.
type deviceInfo struct {
	Agent   string `json:"agent"`
	Country string `json:"country,omitempty"`
	// SameNetwork is true if both devices have the same public address.
	SameNetwork bool `json:"same_network"`
}

func describe(d model.Device, r *http.Request) *deviceInfo {
	if d.Network == "" {
		return nil
	}
	return &deviceInfo{Agent: d.Agent, Country: d.Country, SameNetwork: d.Network == fairshare.Client(r.RemoteAddr).String()}
}

// deviceOf describes the browser that sent a request.
func (s *Service) deviceOf(r *http.Request) model.Device {
	agent := r.UserAgent()
	d := model.Device{Agent: agent[:min(len(agent), maxAgent)], Network: fairshare.Client(r.RemoteAddr).String()}
	if at, err := netip.ParseAddrPort(r.RemoteAddr); err == nil && s.Country != nil {
		d.Country = s.Country(at.Addr())
	}
	return d
}

func expired() error {
	return fault.New("edge/access/pairing", fault.NotFound, "the code has expired: use the new one that the screen shows")
}
