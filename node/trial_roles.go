package node

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/trialplay"
)

// roleTimeout is how long a role may take to answer in its trial.
const roleTimeout = 2 * time.Second

// errWrong marks an answer that no load or outage explains.
var errWrong = errors.New("wrong answer")

// roleChecks returns a function that tries each role of this node other than edge, without a chain, a database or another
// node. It returns nil if there is no such role.
func (n *node) roleChecks(player *trialplay.Player) func(context.Context) []model.TrialRequest {
	c := &n.Conf
	origin, watcher, dns := c.Has(model.OriginRole), c.Has(model.WatcherRole), c.Has(model.DNSRole)
	if !origin && !watcher && !dns {
		return nil
	}
	var token []byte
	if origin {
		token, _ = textfile.ReadFile(c.Origin.AdminTokenFile) // the origin has just read it
	}
	return func(ctx context.Context) (out []model.TrialRequest) {
		if origin {
			out = append(out, timed(ctx, "api", "h2", "the origin's API", func(ctx context.Context) error {
				return askAPI(ctx, conf.OwnAddress(c.Origin.Addr), c.Origin.PublicURL, strings.TrimSpace(string(token)))
			}))
		}
		if watcher {
			out = append(out, player.Decide(ctx, n.Members.Self())...)
		}
		if dns {
			out = append(out, timed(ctx, "dns", "", "the DNS server", func(ctx context.Context) error {
				return askZone(ctx, conf.OwnAddress(c.DNS.Addr), c.Cluster.Zone, c.DNS.RateLimit)
			}))
		}
		return out
	}
}

// timed makes one request of a trial.
func timed(ctx context.Context, step, protocol, what string, request func(context.Context) error) model.TrialRequest {
	ctx, cancel := context.WithTimeout(ctx, roleTimeout)
	defer cancel()
	began := time.Now()
	err := request(ctx)
	q := model.TrialRequest{Step: step, Protocol: protocol, Took: time.Since(began), Wrong: errors.Is(err, errWrong)}
	switch {
	case err == nil:
	case ctx.Err() != nil && !q.Wrong:
		q.Problem = fmt.Sprintf("%s: no answer within %v", what, roleTimeout)
	default:
		q.Problem = fmt.Sprintf("%s: %v", what, err)
	}
	return q
}

// askAPI checks that an origin knows its admin token, and refuses a caller without one.
func askAPI(ctx context.Context, address, publicURL, token string) error {
	public, err := url.Parse(publicURL)
	if err != nil {
		return err
	}
	// The address is this process's own listener. Its certificate may be a temporary one.
	tr := &http.Transport{TLSClientConfig: &tls.Config{ServerName: public.Hostname(), InsecureSkipVerify: true}, ForceAttemptHTTP2: true, DisableKeepAlives: true}
	defer tr.CloseIdleConnections()
	for _, bearer := range []string{token, ""} {
		r, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/v1/whoami", nil)
		if err != nil {
			return err
		}
		want := http.StatusUnauthorized
		if r.Host = public.Host; bearer != "" {
			want = http.StatusOK
			r.Header.Set("Authorization", "Bearer "+bearer)
		}
		answer, err := tr.RoundTrip(r)
		if err != nil {
			return err
		}
		_ = answer.Body.Close() // the status is enough
		switch answer.StatusCode {
		case want:
		case http.StatusOK:
			return fmt.Errorf("%w: it admitted a caller without a token", errWrong)
		default:
			return fmt.Errorf("/v1/whoami got status %d, want %d", answer.StatusCode, want)
		}
	}
	return nil
}

// minRateLimit is the lowest dns.rate_limit that leaves room for the queries of a trial.
const minRateLimit = 200

// askZone checks that a DNS server has the SOA record of its zone. It asks over UDP, unless the server's rate limit might
// drop the query.
func askZone(ctx context.Context, address, zone string, rateLimit int) error {
	name, err := dnsmessage.NewName(strings.TrimSuffix(zone, ".") + ".")
	if err != nil {
		return err
	}
	id := uint16(rand.Uint32())
	query, err := (&dnsmessage.Message{Header: dnsmessage.Header{ID: id},
		Questions: []dnsmessage.Question{{Name: name, Type: dnsmessage.TypeSOA, Class: dnsmessage.ClassINET}}}).Pack()
	if err != nil {
		return err
	}
	network := "udp"
	if rateLimit > 0 && rateLimit < minRateLimit {
		network = "tcp"
	}
	raw, err := exchange(ctx, network, address, query)
	if err != nil {
		return err
	}
	var m dnsmessage.Message
	if err := m.Unpack(raw); err != nil {
		return err
	}
	if m.ID != id || m.RCode != dnsmessage.RCodeSuccess || !m.Truncated && (len(m.Answers) == 0 || m.Answers[0].Header.Type != dnsmessage.TypeSOA) {
		return fmt.Errorf("no SOA record for %s in its answer (response code %d)", zone, m.RCode)
	}
	return nil
}

// exchange sends a DNS query and returns the answer.
func exchange(ctx context.Context, network, address string, query []byte) ([]byte, error) {
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if network == "tcp" { // RFC 1035, 4.2.2
		query = append(binary.BigEndian.AppendUint16(nil, uint16(len(query))), query...)
	}
	if _, err := conn.Write(query); err != nil {
		return nil, err
	}
	size := uint16(512) // the limit over UDP without EDNS
	if network == "udp" {
		answer := make([]byte, size)
		n, err := conn.Read(answer)
		return answer[:n], err
	}
	if err := binary.Read(conn, binary.BigEndian, &size); err != nil {
		return nil, err
	}
	answer := make([]byte, size)
	_, err = io.ReadFull(conn, answer)
	return answer, err
}
