package siteviewer

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
)

// Opened is the record of a session that a site opened. It is kept until the session expires, a day at most.
type Opened struct {
	ID      model.SessionID `json:"id"`
	Site    model.Site      `json:"site"`
	Account string          `json:"account"`
	Video   model.VideoID   `json:"video"`
	account.Maker
	CreatedAt time.Time `json:"created_at"`
	ExpiresAt time.Time `json:"expires_at"`
}

func (v *Viewers) keep(o Opened) error {
	raw, err := json.Marshal(o)
	if err != nil {
		return err
	}
	return v.opened.PutTTL([]byte(o.ID), raw, max(o.ExpiresAt.Sub(o.CreatedAt), minSession))
}

// EachSession calls fn for the sessions that have not expired, and were not ended here.
func (v *Viewers) EachSession(fn func(Opened)) error {
	const op = "origin/access/siteviewer.EachSession"
	ended := map[model.LoginID]bool{}
	err := v.ended.Scan(nil, nil, func(key, _ []byte) (bool, error) {
		ended[model.LoginID(key)] = true
		return true, nil
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	now := v.Now()
	return fault.Wrap(op, v.opened.Scan(nil, nil, func(_, value []byte) (bool, error) {
		var o Opened
		if err := json.Unmarshal(value, &o); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		if now.Before(o.ExpiresAt) && !ended[o.ID.Login()] {
			fn(o)
		}
		return true, nil
	}))
}

// EndSessions ends sessions on every edge. Their links stay.
func (v *Viewers) EndSessions(ctx context.Context, ids []model.SessionID) error {
	const op = "origin/access/siteviewer.EndSessions"
	for batch := range slices.Chunk(ids, model.MaxClosings) {
		closings := make([]model.Closing, len(batch))
		for i, id := range batch {
			closings[i] = model.Closing{ID: string(id), Until: v.Now().Add(keepForSessions)}
		}
		// The records go last, so that they are still there for the next attempt.
		if err := v.Catalog.KeepClosings(ctx, closings); err != nil {
			return fault.Wrap(op, err)
		}
		err := v.DB.Update(func(t *kv.Txn) error {
			for _, id := range batch {
				if err := t.Delete(v.opened, []byte(id)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}
