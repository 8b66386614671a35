package standby

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// encoderPath turns a connection between origins into that of an encoder.
const encoderPath = "/encoder"

// PassEncoder connects an encoder to the leader, until either of them ends or another node leads.
func (p *Proxy) PassEncoder(ctx context.Context, encoder net.Conn) {
	leader, err := p.dial(ctx, "tcp", "")
	if err != nil {
		return // encoders try again
	}
	defer leader.Close()
	defer context.AfterFunc(ctx, func() { _ = leader.Close() })()
	if _, err := io.WriteString(leader, "GET "+encoderPath+" HTTP/1.1\r\nHost: leader\r\n\r\n"); err != nil {
		return
	}
	answers := bufio.NewReader(leader)
	if resp, err := http.ReadResponse(answers, nil); err != nil || resp.StatusCode != http.StatusSwitchingProtocols {
		return
	}
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		_, _ = io.Copy(leader, encoder) // any end is the same to the leader
		_ = leader.Close()
	}()
	_, _ = io.Copy(encoder, answers)
	_ = encoder.Close()
	<-sent
}

// AcceptEncoders hands over the encoders that standbys pass on. Other requests go to next.
func AcceptEncoders(to func(net.Conn), isOrigin func(*tls.ConnectionState) bool, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != encoderPath || !isOrigin(r.TLS) {
			next.ServeHTTP(w, r)
			return
		}
		conn, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			fault.WriteProblem(w, fault.ProblemOf(fault.As("origin/api/standby.AcceptEncoders", fault.Invalid, err)))
			return
		}
		_ = conn.SetDeadline(time.Now().Add(dialTimeout))                       // if these fail, so does reading
		_, _ = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\n\r\n") // the standby waits for it
		to(conn)
	})
}
