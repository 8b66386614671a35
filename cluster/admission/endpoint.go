package admission

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// JoinServerName is the TLS server name of connections without a client certificate. Their
// requests reach nothing but POST /admission/join.
const JoinServerName = "join.streamgate.internal"

// Limits of connections without a certificate, which strangers can open.
const (
	joinHandshakes  = 20 // a second; each costs a signature
	joinBurst       = 100
	joinRequests    = 32 // at a time
	maxJoinBody     = 32 << 10
	joinRequestTime = 10 * time.Second // to send a request
	joinCertLife    = 24 * time.Hour

	maxBody    = 64 << 10
	maxRecords = 8 << 20 // of a full registry
)

// joinEndpoint has the certificate for JoinServerName, and limits who uses it.
type joinEndpoint struct {
	issuer     func() (*tlsutil.Issuer, error)
	handshakes *rate.Limiter
	requests   *fairshare.Slots

	mu    sync.Mutex // guards cert and until
	cert  *tls.Certificate
	until time.Time
}

func newJoinEndpoint(issuer func() (*tlsutil.Issuer, error)) *joinEndpoint {
	return &joinEndpoint{issuer: issuer, handshakes: rate.NewLimiter(joinHandshakes, joinBurst), requests: fairshare.New(joinRequests, 0)}
}

// certificate returns a certificate that is signed by the current CA and sent with it, so that a
// machine can compare the CA with its code.
func (d *joinEndpoint) certificate() (*tls.Certificate, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	ca, err := d.issuer()
	if err != nil {
		return nil, err
	}
	if d.cert != nil && time.Now().Before(d.until) && string(d.cert.Certificate[1]) == string(ca.Cert().Raw) {
		return d.cert, nil
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		return nil, err
	}
	leaf, err := ca.Server(key.Public(), []string{JoinServerName}, joinCertLife)
	if err != nil {
		return nil, err
	}
	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		return nil, err
	}
	cert, err := tls.X509KeyPair(append(leaf, ca.CertPEM()...), private)
	if err != nil {
		return nil, fault.As("cluster/admission.certificate", fault.Internal, err)
	}
	d.cert, d.until = &cert, time.Now().Add(joinCertLife/2)
	return d.cert, nil
}

// TLS returns the configuration of the port for nodes, extended by connections to JoinServerName.
func (s *Service) TLS(nodes *tls.Config) *tls.Config {
	out := nodes.Clone()
	out.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if isReturning(hello.ServerName) && s.joinEndpoint.handshakes.Allow() {
			return s.returning(hello.ServerName)
		}
		if hello.ServerName != JoinServerName {
			return nodes.GetConfigForClient(hello)
		}
		if !s.joinEndpoint.handshakes.Allow() {
			return nil, errors.New("too many join requests")
		}
		cert, err := s.joinEndpoint.certificate()
		if err != nil {
			return nil, err
		}
		// HTTP/1.1, so that a connection has one request.
		return &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{*cert}, NextProtos: []string{"http/1.1"}, SessionTicketsDisabled: true}, nil
	}
	return out
}

// Handler serves the routes of this package, and passes the other requests of nodes to next.
func (s *Service) Handler(next http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("POST /admission/renew", answer(maxBody, func(r *http.Request, in Request) (Bundle, error) {
		return s.renew(r.Context(), r.TLS.VerifiedChains[0][0], remote(r), in)
	}, s.Log))
	mux.Handle("POST /admission/records", answer(maxRecords, func(r *http.Request, in Records) (Records, error) {
		if !tlsutil.PeerHas(r.TLS, model.OriginRole) {
			return Records{}, fault.New("cluster/admission.records", fault.Forbidden, "only origins may request this")
		}
		return s.exchange(in)
	}, s.Log))
	back := http.NewServeMux()
	back.Handle("POST /admission/renew", answer(maxBody, s.readmit, s.Log))
	join := http.NewServeMux()
	join.Handle("POST /admission/join", answer(maxJoinBody, s.joinRequest, s.Log))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.TLS != nil && isReturning(r.TLS.ServerName):
			w.Header().Set("Connection", "close")
			back.ServeHTTP(w, r)
		case r.TLS == nil || len(r.TLS.VerifiedChains) == 0: // whoever has no certificate gets no further
			w.Header().Set("Connection", "close")
			join.ServeHTTP(w, r)
		case strings.HasPrefix(r.URL.Path, "/admission/"):
			mux.ServeHTTP(w, r)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func (s *Service) joinRequest(r *http.Request, in Request) (Bundle, error) {
	client := fairshare.Client(r.RemoteAddr)
	if err := s.joinEndpoint.requests.Enter(client); err != nil {
		return Bundle{}, fault.As("cluster/admission.join", fault.TooMany, err)
	}
	defer s.joinEndpoint.requests.Leave(client)
	return s.join(r.Context(), remote(r), in)
}

// answer decodes a JSON body of at most limit bytes, and sends the answer or the problem.
func answer[In, Out any](limit int64, do func(*http.Request, In) (Out, error), log *zap.Logger) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rc := http.NewResponseController(w)
		_ = rc.SetReadDeadline(time.Now().Add(joinRequestTime)) // fails only with httptest's recorder
		_ = rc.SetWriteDeadline(time.Now().Add(joinRequestTime + joinTime))
		var in In
		out, err := func() (out Out, err error) {
			raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
			if err == nil {
				err = json.Unmarshal(raw, &in) // ignores the fields of later releases
			}
			if err != nil {
				return out, fault.As("cluster/admission.answer", fault.Invalid, err)
			}
			ctx, cancel := context.WithTimeout(r.Context(), joinTime)
			defer cancel()
			return do(r.WithContext(ctx), in)
		}()
		if err != nil {
			log.Info("request refused", zap.String("route", r.URL.Path), zap.String("from", r.RemoteAddr), zap.Error(err))
			fault.WriteProblem(w, fault.ProblemOf(err))
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Cache-Control", "no-store")
		_ = json.NewEncoder(w).Encode(out) // fails only if the caller has left
	})
}

// remote returns the address of the caller.
func remote(r *http.Request) netip.Addr {
	a, _ := netip.ParseAddrPort(r.RemoteAddr) // set by net/http
	return a.Addr().Unmap().WithZone("")
}
