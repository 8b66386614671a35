package account

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// each decodes the rows of a bucket. The key is only valid during the call.
func each[T any](b *kv.Bucket, fn func(key []byte, row T)) error {
	const op = "origin/account.each"
	return fault.Wrap(op, b.Scan(nil, nil, func(key, value []byte) (bool, error) {
		var row T
		if err := json.Unmarshal(value, &row); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		fn(key, row)
		return true, nil
	}))
}

// deleteRows deletes the rows with these ids from a bucket whose keys are hashes of secrets, and closes the channel
// of Changed.
func deleteRows[T any](a *Accounts, b *kv.Bucket, ids []string, idOf func(key []byte, row T) string) error {
	ids = slices.Sorted(slices.Values(ids))
	var keys [][]byte
	err := each(b, func(key []byte, row T) {
		if _, found := slices.BinarySearch(ids, idOf(key, row)); found {
			keys = append(keys, bytes.Clone(key))
		}
	})
	for i := 0; err == nil && i < len(keys); i++ {
		err = b.Delete(keys[i])
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.wake()
	return fault.Wrap("origin/account.deleteRows", err)
}
