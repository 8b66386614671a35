package edge

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
)

// trialOrigin is an origin that has only the built-in video. It implements edge/content/metadata.Loader,
// edge/content/cache.Source and edge/content/lease.Origins.
type trialOrigin struct {
	video *model.PublicVideo
	blobs map[string][]byte // by CID
}

func newTrialOrigin() trialOrigin {
	manifest, blobs := trialvideo.Package()
	return trialOrigin{&model.PublicVideo{ID: trialvideo.ID, Title: "Trial", Version: 1, Gate: json.RawMessage(trialGate), Manifest: manifest}, blobs}
}

// Facts returns the video.
func (o trialOrigin) Facts(_ context.Context, id model.VideoID, _ bool) (*model.PublicVideo, error) {
	if id != trialvideo.ID {
		return nil, fault.New("node/edge.trialOrigin", fault.NotFound, "no video %q", id)
	}
	return o.video, nil
}

// Fetch writes a blob, each of which is one block.
func (o trialOrigin) Fetch(_ context.Context, b model.Blob, _ int, w cache.Sink) error {
	w.Trust()
	if _, err := w.Write(o.blobs[b.CID]); err != nil {
		return err
	}
	return w.Prove()
}

// Lease leases all keys.
func (trialOrigin) Lease(context.Context, lease.Request) (lease.Terms, error) {
	terms := lease.Terms{Revision: "1", Term: time.Minute}
	for n := range trialvideo.Segments {
		key := trialvideo.Key(n)
		terms.Keys = append(terms.Keys, key[:]...)
	}
	return terms, nil
}

// Key returns one key. Like a real origin, it requires the session's login and the watcher's proof.
func (trialOrigin) Key(_ context.Context, _ model.VideoID, window int, g *model.Grant) ([]byte, error) {
	if g.Login == "" || g.Proof == nil || g.Proof.Wallet != g.Wallet {
		return nil, fault.New("node/edge.trialOrigin", fault.Forbidden, "the session lacks a login or a watcher's proof")
	}
	key := trialvideo.Key(window)
	return key[:], nil
}

// trialClosings implements actors/session.Closings. It ends sessions, and remembers none.
type trialClosings struct{ sessions *session.Service }

func (*trialClosings) Await(context.Context) error { return nil }
func (*trialClosings) Has(string) bool             { return false }
func (*trialClosings) Crowded() bool               { return false }
func (*trialClosings) Note(model.Closing)          {}

func (t *trialClosings) Close(c model.Closing) error {
	t.sessions.Ended(c)
	return nil
}

// unrecorded implements the ports through which a viewer leaves a trace: audit, seats, nonces, vouchers and prefetching.
type unrecorded struct{}

func (unrecorded) Record(model.Report)                              {}
func (unrecorded) Free(model.SessionID, bool)                       {}
func (unrecorded) Watching(model.VideoID, int)                      {}
func (unrecorded) Missed(model.VideoID, string, int)                {}
func (unrecorded) Served(model.VideoID, string, int)                {}
func (unrecorded) Consume(context.Context, string, time.Time) error { return nil }

func (unrecorded) Claim(context.Context, model.SessionID, time.Time, model.Wallet, []model.TokenRef, int) (bool, error) {
	return true, nil
}

var errNoContractAccounts = fault.New("node/edge.unrecorded", fault.NotFound, "a trial has no contract accounts")

func (unrecorded) CheckLogin(context.Context, model.Voucher) (bool, error) {
	return false, errNoContractAccounts
}

func (unrecorded) Keep(context.Context, model.Voucher, time.Time) error { return errNoContractAccounts }

func (unrecorded) Extend(context.Context, model.VoucherID, time.Time) error {
	return errNoContractAccounts
}

func (unrecorded) Voucher(context.Context, model.VoucherID) (model.Voucher, error) {
	return model.Voucher{}, errNoContractAccounts
}
