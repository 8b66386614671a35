package event

import (
	"context"
	"encoding/binary"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Erase deletes all events of a wallet, and returns how many there were.
func (s *Stream) Erase(ctx context.Context, w model.Wallet) (deleted int, err error) {
	const op = "origin/events/event.Erase"
	for ctx.Err() == nil {
		n, err := s.erase(w)
		deleted += n
		if err != nil || n == 0 {
			return deleted, fault.Wrap(op, err)
		}
	}
	return deleted, fault.As(op, fault.Unavailable, ctx.Err())
}

// erase deletes up to trimBatch events.
func (s *Stream) erase(w model.Wallet) (deleted int, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	of := listFor('w', string(w[:]))
	var numbers []uint64
	err = s.index.Scan(of[:], nil, func(key, _ []byte) (bool, error) {
		numbers = append(numbers, ^binary.BigEndian.Uint64(key[8:]))
		return len(numbers) < trimBatch, nil
	})
	if err != nil {
		return 0, err
	}
	return s.delete(numbers)
}
