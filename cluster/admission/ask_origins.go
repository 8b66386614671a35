package admission

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// askAny asks the first origin, then each time that there is no answer within the stagger the next
// one as well, and returns the first answer.
func askAny(ctx context.Context, certs *tlsutil.Certs, addresses []string, in Request, stagger time.Duration, serverName string) (Bundle, error) {
	const op = "cluster/admission.askAny"
	if len(addresses) == 0 {
		return Bundle{}, fault.New(op, fault.Unavailable, "there is no other origin to ask")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	config := certs.ClientOf(model.OriginRole)
	if serverName != "" {
		config.ServerName = serverName
	}
	client := &http.Client{Timeout: askTime, Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}}
	type answer struct {
		b   Bundle
		err error
	}
	answers := make(chan answer, len(addresses))
	var errs []error
	for next := 0; len(errs) < len(addresses); {
		var later <-chan time.Time
		if next < len(addresses) {
			addr := addresses[next]
			next++
			go func() { // ends with ctx or askTime
				var a answer
				if a.err = exchange.Post(ctx, client, "https://"+addr+"/admission/renew", in, &a.b, maxBundle); a.err != nil {
					a.err = fmt.Errorf("%s: %s", addr, fault.Detail(a.err))
				}
				answers <- a
			}()
			later = time.After(stagger)
		}
		select {
		case a := <-answers:
			if a.err == nil {
				return a.b, nil
			}
			errs = append(errs, a.err)
		case <-later:
		case <-ctx.Done():
			return Bundle{}, fault.As(op, fault.Unavailable, errors.Join(append(errs, ctx.Err())...))
		}
	}
	return Bundle{}, fault.As(op, fault.Unavailable, errors.Join(errs...))
}

// addresses lists the origins: those that the last one named, then those of the configuration and
// the view, and this node itself last. A node that starts does not answer itself.
func (k *Renewer) addresses(starting bool) []string {
	all := append(k.OriginsAndStandbys(), k.Origins...)
	if k.Live != nil && !starting {
		all = append(all, k.Live()...)
	}

	var out []string
	for _, a := range all {
		if !k.IsAlone && a != k.Own && !slices.Contains(out, a) {
			out = append(out, a)
		}
	}
	if k.Own != "" && !starting {
		out = append(out, k.Own)
	}
	return out
}
