package viewing

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// MaxPositions is how many positions are kept for one wallet: the most recent ones.
	MaxPositions = 1000
	// MaxPublicPerDay limits the new positions in public videos, for which anybody can make wallets.
	MaxPublicPerDay = 50_000
	// bytesPerWrite keeps a transaction below the limit of the embedded database.
	bytesPerWrite = 1 << 20
	// positionLine has the time in Unix milliseconds, the position and the duration in seconds, and the video.
	positionLine = "%d %g %g %s\n"
)

// dailyQuota counts the new positions in public videos. A restart resets it.
type dailyQuota struct {
	since time.Time
	used  int
}

func (q *dailyQuota) take(now time.Time) bool {
	if now.Sub(q.since) >= 24*time.Hour {
		*q = dailyQuota{since: now}
	}
	if q.used == MaxPublicPerDay {
		return false
	}
	q.used++
	return true
}

// KeepPositions stores the positions that are newer than the stored ones. It drops those of sessions that were opened
// before their wallet was erased, and those above the quota.
func (s *Store) KeepPositions(positions []model.Position) error {
	const op = "origin/events/viewing.KeepPositions"
	s.mu.Lock()
	defer s.mu.Unlock()

	arrived := map[model.Wallet][]model.Position{}
	for _, p := range positions {
		if !s.events.ErasedSince(p.Wallet, p.SessionOpened) {
			arrived[p.Wallet] = append(arrived[p.Wallet], p)
		}
	}
	stored, err := s.readPositions(slices.Collect(maps.Keys(arrived)))
	if err != nil {
		return fault.Wrap(op, err)
	}

	rows, size := map[model.Wallet][]byte{}, 0
	for w, added := range arrived {
		all := stored[w]
		for _, p := range added {
			all = s.withPosition(all, p)
		}
		if len(all) == 0 {
			continue
		}

		rows[w] = positionsRow(all)
		size += len(rows[w])
		if size >= bytesPerWrite {
			if err := s.writePositions(rows); err != nil {
				return fault.Wrap(op, err)
			}
			clear(rows)
			size = 0
		}
	}
	return fault.Wrap(op, s.writePositions(rows))
}

// withPosition returns a wallet's positions after p has arrived. It needs s.mu.
func (s *Store) withPosition(all []model.Position, p model.Position) []model.Position {
	now := s.now()
	if p.Time.After(now) { // the edge's clock is ahead
		p.Time = now
	}

	i := slices.IndexFunc(all, func(old model.Position) bool { return old.Video == p.Video })
	if i >= 0 {
		if !p.Time.Before(all[i].Time) {
			all[i] = p
		}
		return all
	}
	if p.Public && !s.publicQuota.take(now) {
		return all
	}
	return append(all, p)
}

// positionsRow encodes the newest positions, up to MaxPositions. It reorders all.
func positionsRow(all []model.Position) (row []byte) {
	slices.SortStableFunc(all, func(a, b model.Position) int { return b.Time.Compare(a.Time) })
	for _, p := range all[:min(len(all), MaxPositions)] {
		row = fmt.Appendf(row, positionLine, p.Time.UnixMilli(), p.Seconds, p.Duration, p.Video)
	}
	return row
}

func (s *Store) writePositions(rows map[model.Wallet][]byte) error {
	if len(rows) == 0 {
		return nil
	}
	return s.positions.Update(func(t *kv.Txn) error {
		for w, row := range rows {
			if err := t.PutTTL(s.positions, w[:], row, Keep); err != nil {
				return err
			}
		}
		return nil
	})
}

// Positions returns the positions that a query asks for, newest first.
func (s *Store) Positions(q model.PositionQuery) ([]model.Position, error) {
	stored, err := s.readPositions([]model.Wallet{q.Wallet})
	isOtherVideo := func(p model.Position) bool { return q.Video != "" && p.Video != q.Video }
	return slices.DeleteFunc(stored[q.Wallet], isOtherVideo), fault.Wrap("origin/events/viewing.Positions", err)
}

// readPositions skips positions that have expired, and lines that it does not understand.
func (s *Store) readPositions(wallets []model.Wallet) (map[model.Wallet][]model.Position, error) {
	refs := make([]kv.Ref, len(wallets))
	for i := range wallets {
		refs[i] = kv.Ref{Bucket: s.positions, Key: wallets[i][:]}
	}

	oldest := s.now().Add(-Keep)
	out := map[model.Wallet][]model.Position{}
	err := s.positions.Read(refs, func(i int, row []byte, err error) error {
		for line := range bytes.Lines(row) {
			var p model.Position
			var milliseconds int64
			_, malformed := fmt.Sscanf(string(line), positionLine, &milliseconds, &p.Seconds, &p.Duration, &p.Video)
			p.Time = time.UnixMilli(milliseconds).UTC()
			if malformed == nil && !p.Time.Before(oldest) {
				out[wallets[i]] = append(out[wallets[i]], p)
			}
		}
		return err
	})
	return out, err
}
