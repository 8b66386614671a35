package acme

import (
	"context"
	"net"
	"strconv"
	"time"

	"github.com/mholt/acmez/v3/acme"
)

// cleanUpTimeout bounds removing a record, which goes on when the order was cancelled.
const cleanUpTimeout = 5 * time.Second

// dnsSolver answers the DNS challenge with Records. certmagic's own solver would ask public
// resolvers for the zone and for its servers; the cluster knows both.
type dnsSolver struct{ records Records }

// Present sets the record that the authority will look up.
func (s dnsSolver) Present(ctx context.Context, c acme.Challenge) error {
	return s.records.Set(ctx, c.DNS01TXTRecordName(), c.DNS01KeyAuthorization())
}

// CleanUp removes the record.
func (s dnsSolver) CleanUp(ctx context.Context, c acme.Challenge) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	return s.records.Remove(ctx, c.DNS01TXTRecordName(), c.DNS01KeyAuthorization())
}

func split(addr string) (host string, port int, err error) {
	host, text, err := net.SplitHostPort(addr)
	if err == nil {
		port, err = strconv.Atoi(text)
	}
	return host, port, err
}
