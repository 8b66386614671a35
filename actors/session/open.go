package session

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// Open decides whether a viewer may watch a video and, if so, opens a session, whose ticket is valid at
// once. It fails with a Denied of kind Forbidden if the gate refuses, with Stale if no watcher could
// decide, and with NotFound if there is no such video.
func (s *Service) Open(ctx context.Context, video model.VideoID, viewer model.Viewer) (model.SessionInfo, model.Ticket, error) {
	const op = "actors/session.Open"
	if viewer.Login != "" {
		if err := s.awaitClosings(ctx); err != nil {
			return model.SessionInfo{}, "", fault.Wrap(op, err)
		}
		if s.ports.Closings.Has(string(viewer.Login)) {
			return model.SessionInfo{}, "", fault.New(op, fault.Unauthorized, "this login was signed out: sign in again")
		}
	}
	v, err := s.ports.Videos.Facts(ctx, video)
	if err != nil {
		return model.SessionInfo{}, "", fault.Wrap(op, err)
	}
	now := time.Now()
	expires := now.Add(s.cfg.TTL)
	if viewer.Preview != nil && viewer.Until.Before(expires) {
		expires = viewer.Until
	}
	c := ticket.Claims{Session: newSessionID(now, viewer, v.Manifest.Number()), Video: video, Wallet: viewer.Wallet,
		Voucher: viewer.Voucher, Login: viewer.Signed, Site: viewer.Site, Preview: viewer.Preview, Opened: now, Expires: expires}
	e, err := s.start(ctx, c, "", model.DeviceIn(ctx))
	if err != nil {
		return model.SessionInfo{}, "", fault.Wrap(op, err)
	}
	s.sellLater(e)
	return *e.info.Load(), e.ticket, nil
}

// start starts a session and waits until it is admitted. Without a ticket it gets a new one.
func (s *Service) start(ctx context.Context, c ticket.Claims, t model.Ticket, device model.DeviceClass) (*entry, error) {
	v, err := s.voucher(ctx, c.Voucher, c.Wallet)
	if err != nil {
		return nil, err
	}
	file, err := s.fileOf(ctx, c.Session, c.Video, c.Opened)
	if err != nil {
		return nil, err
	}
	outcome := make(chan error, 1)
	e, err := s.spawn(c, t, file, device, v, outcome)
	if err != nil {
		return nil, err
	}
	if err := s.awaitAdmission(ctx, e, outcome); err != nil {
		<-e.removed() // prompt; a retry may use the same id
		return nil, err
	}
	return e, nil
}

// awaitAdmission sends the actor the video's gate and waits for the outcome.
func (s *Service) awaitAdmission(ctx context.Context, e *entry, outcome <-chan error) error {
	loaded, err := s.gateOf(ctx, e.video)
	if err != nil {
		s.send(e, closed{})
		return err
	}
	if !e.wallet.IsZero() && e.preview == nil { // no watcher decides about the others
		s.awaitChains(ctx, loaded.Gate, e.voucherChain(), s.cfg.Attempt)
	}

	if newest := s.gates.announced(e.video); newest > loaded.Version {
		// The gate may have changed after it was read, and the change may have been announced
		// before this session was in the index. The outdated gate must not admit it.
		s.send(e, videoChanged{Version: newest})
		s.loadGate(e.video, newest, s.changedSince())
	} else {
		s.send(e, loaded)
	}
	select {
	case err := <-outcome:
		return err
	case <-ctx.Done():
		s.send(e, closed{})
		return fault.As("actors/session.awaitAdmission", fault.Unavailable, ctx.Err())
	}
}
