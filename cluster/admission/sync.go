package admission

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	// syncEvery is how often origins compare their registries when the cluster does not change.
	syncEvery = time.Minute
	// syncRetry is the pause after an origin did not answer.
	syncRetry = 5 * time.Second
	// peerTime bounds a question to another origin.
	peerTime = 3 * time.Second
)

// peers calls the other origins.
type peers struct{ http *http.Client }

func newPeers(certs *tlsutil.Certs) *peers {
	return &peers{&http.Client{Timeout: peerTime, Transport: &http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), DisableKeepAlives: true}}}
}

// send sends records to an origin, and returns its merged versions.
func (p *peers) send(ctx context.Context, n model.Node, in Records) (out Records, err error) {
	const op = "cluster/admission.send"
	err = post(ctx, p.http, n.PeerURL+"/admission/records", in, &out, maxRecords)
	return out, fault.Wrap(op, err)
}

// post sends JSON and decodes the answer.
func post(ctx context.Context, c *http.Client, url string, in, out any, limit int64) error {
	const op = "cluster/admission.post"
	body, err := json.Marshal(in)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := c.Do(req)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fault.FromResponse(op, resp)
	}
	return fault.As(op, fault.Unavailable, json.NewDecoder(io.LimitReader(resp.Body, limit)).Decode(out))
}

// share sends records to all other origins, and merges their answers. It fails with Unavailable if
// one does not answer. Origins without this package, of an older release, do not count.
func (s *Service) share(ctx context.Context, in Records) error {
	var wg sync.WaitGroup
	var mu sync.Mutex // guards errs
	var errs []error
	for _, o := range s.cluster.Origins() {
		wg.Go(func() {
			got, err := s.peers.send(ctx, o, in)
			if err == nil {
				_, err = s.registry.Merge(got)
			}
			if err != nil && fault.KindOf(err) != fault.NotFound {
				mu.Lock()
				defer mu.Unlock()
				errs = append(errs, fault.New("cluster/admission.share", fault.Unavailable, "%s does not answer (%s): try again in a moment", o.Name, fault.Detail(err)))
			}
		})
	}
	wg.Wait()
	return errors.Join(errs...)
}

// exchange answers another origin: it merges what that one sends. An origin that sends nothing asks
// for everything.
func (s *Service) exchange(in Records) (Records, error) {
	if len(in.Nodes) == 0 && len(in.Invitations) == 0 && in.ChainsSetAt == 0 {
		return s.registry.All(), nil
	}
	return s.registry.Merge(in)
}

// Run keeps the registries of all origins the same until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	for {
		changed, pause := s.cluster.Changed(), syncEvery
		if err := s.share(ctx, Records{}); err != nil { // an empty request asks for everything
			s.Log.Debug("registries not compared", zap.Error(err))
			pause = syncRetry
		}
		if err := s.registry.Prune(time.Now()); err != nil {
			s.Log.Warn("old invitations not deleted", zap.Error(err))
		}
		timer := time.NewTimer(pause)
		select {
		case <-ctx.Done():
		case <-changed:
		case <-timer.C:
		}
		timer.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}

func sortNewestFirst(all []Invitation) {
	slices.SortStableFunc(all, func(a, b Invitation) int { return b.CreatedAt.Compare(a.CreatedAt) })
}

func fingerprint(der []byte) [sha256.Size]byte { return sha256.Sum256(der) }
