package ipfsgateway

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// pieceBytes is the size of one write: small enough to divide the bandwidth evenly among clients,
// large enough for few calls.
const pieceBytes = 64 << 10

// slackBytes is how much a response may exceed its limit, for the headers and CIDs of a CAR.
const slackBytes = 1 << 20

// limitedWriter applies the gateway's limits to a response: bandwidth, size and time. It must not
// panic, because boxo writes to it from another goroutine.
type limitedWriter struct {
	http.ResponseWriter
	gateway *Gateway
	request *http.Request
	rc      *http.ResponseController
	code    int
	sent    int64
	over    bool // the response is too large
}

func newLimitedWriter(g *Gateway, w http.ResponseWriter, r *http.Request) *limitedWriter {
	p := &limitedWriter{ResponseWriter: w, gateway: g, request: r, rc: http.NewResponseController(w)}
	p.extend()
	return p
}

// extend sets the deadline for the next write. It only fails for recorders in tests.
func (p *limitedWriter) extend() { _ = p.rc.SetWriteDeadline(time.Now().Add(p.gateway.cfg.Timeout)) }

// WriteHeader records the status. It makes errors uncacheable, because boxo leaves the caching
// headers of the block on them.
func (p *limitedWriter) WriteHeader(code int) {
	if p.code == 0 && code >= 200 {
		p.code = code
	}
	if code >= 400 {
		p.Header().Set("Cache-Control", "no-store")
		p.Header().Del("Etag")
	}
	p.ResponseWriter.WriteHeader(code)
}

// Write waits until the bandwidth limit allows it.
func (p *limitedWriter) Write(b []byte) (done int, err error) {
	if p.code == 0 {
		p.code = http.StatusOK
	}
	for done < len(b) {
		piece := b[done:min(len(b), done+pieceBytes)]
		if p.sent+int64(len(piece)) > p.gateway.cfg.MaxResponseBytes+slackBytes {
			p.over = true
			return done, fault.New("internal/net/ipfsgateway.Write", fault.TooLarge, "the response is larger than %d bytes", p.gateway.cfg.MaxResponseBytes)
		}
		if err := p.gateway.egress.WaitN(p.request.Context(), len(piece)); err != nil {
			return done, err
		}
		p.extend()
		n, err := p.ResponseWriter.Write(piece)
		done += n
		p.sent += int64(n)
		p.gateway.metrics.sent.Add(float64(n))
		if err != nil {
			return done, err
		}
	}
	return done, nil
}

// Unwrap returns the underlying writer for http.ResponseController.
func (p *limitedWriter) Unwrap() http.ResponseWriter { return p.ResponseWriter }

func (p *limitedWriter) status() int {
	if p.code == 0 {
		return http.StatusOK
	}
	return p.code
}
