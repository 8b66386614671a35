package statistics

import (
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// eraseBatch is how many days and months are taken out of the rankings in one transaction.
const eraseBatch = 100

// forgetBatch is how many of a wallet's rows are deleted in one transaction.
const forgetBatch = 1000

// EraseWallet deletes the decisions about a wallet. No figure changes.
func (s *Store) EraseWallet(w model.Wallet) error {
	const op = "origin/events/statistics.EraseWallet"
	s.mu.Lock()
	defer s.mu.Unlock()
	videos, err := s.keys.Folders([]byte(walletPrefix(w)))
	if err != nil {
		return fault.Wrap(op, err)
	}
	keys := make([][]byte, len(videos))
	for i, video := range videos {
		keys[i] = []byte(walletKey(w, video))
	}
	for some := range slices.Chunk(keys, forgetBatch) {
		if err := deleteRows(s.keys, some); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// Erase deletes all statistics of a video. The library's sums keep its share, but no longer say whose it is.
func (s *Store) Erase(id model.VideoID) error {
	const op = "origin/events/statistics.Erase"
	s.mu.Lock()
	defer s.mu.Unlock()
	var days [][]byte
	err := s.days.Scan([]byte(string(id)+"/"), nil, func(key, _ []byte) (bool, error) {
		days = append(days, slices.Clone(key))
		return true, nil
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	var spans []span
	prefix := videoKey(id, span{})
	err = s.rollups.Scan([]byte(prefix), nil, func(key, _ []byte) (bool, error) {
		of, err := spanNamed(string(key[len(prefix):]))
		spans = append(spans, of)
		return true, fault.As(op, fault.Corrupt, err)
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	for some := range slices.Chunk(spans, eraseBatch) {
		if err := s.eraseRollups(id, some); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return fault.Wrap(op, deleteRows(s.days, days))
}

func deleteRows(b *kv.Bucket, keys [][]byte) error {
	return b.Update(func(t *kv.Txn) error {
		for _, key := range keys {
			if err := t.Delete(b, key); err != nil {
				return err
			}
		}
		return nil
	})
}

// eraseRollups deletes a video's rollups of some spans, and its places in their rankings. The caller holds s.mu.
func (s *Store) eraseRollups(id model.VideoID, spans []span) error {
	defer s.rankings.Forget(namesOf(spans)...)

	keys, rankings := make([]string, len(spans)), make([]sums, len(spans))
	for i, of := range spans {
		keys[i], rankings[i] = rankingKey(of, shardOf(id)), sums{}
	}
	if err := s.read(keys, func(i int, raw []byte) error { return rankings[i].loadRow(raw) }); err != nil {
		return err
	}
	return s.db.Update(func(t *kv.Txn) error {
		for i, of := range spans {
			delete(rankings[i], string(id))
			if err := t.PutTTL(s.rollups, []byte(keys[i]), rankings[i].encode(), s.ttl(of)); err != nil {
				return err
			}
			if err := t.Delete(s.rollups, []byte(videoKey(id, of))); err != nil {
				return err
			}
		}
		return nil
	})
}
