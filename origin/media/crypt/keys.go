// Package crypt stores the content keys with which segments are encrypted. Each key window of a video has one key for all
// renditions. Keys leave an origin only sealed for another origin, or to edges that prove a right to them (origin/api/edgeapi).
package crypt

import (
	"context"
	"crypto/hpke"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// KeyBytes is the size of a content key.
const KeyBytes = 16

const (
	minMasterBytes = 32
	maxWindows     = 1 << 20 // limit for one video: weeks of playing time
)

// Keys stores content keys, encrypted with a key derived from the master key (AES-256-GCM). Video and window are authenticated data,
// so rows cannot be swapped. It is safe for concurrent use.
type Keys struct {
	bucket *kv.Bucket
	wrap   *Sealer
	self   hpke.PrivateKey // opens keys that were sealed to this origin
	making sync.Mutex      // held from the check for an existing key until the write, so that no key is replaced
}

// NewKeys stores keys in bucket under a master key of at least 32 bytes. Without the master key the stored keys are useless; with
// both, every video can be decrypted.
func NewKeys(bucket *kv.Bucket, master []byte) (*Keys, error) {
	const op = "origin/media/crypt.NewKeys"
	wrap, err := NewSealer(master, "content keys")
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	self, err := identity(master)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return &Keys{bucket: bucket, wrap: wrap, self: self}, nil
}

// Make creates the missing keys of a video's windows 0 … windows-1, durably. Packaging calls it, and again after a crash.
func (k *Keys) Make(ctx context.Context, video model.VideoID, windows int) error {
	const op = "origin/media/crypt.Make"
	if windows < 0 || windows > maxWindows {
		return fault.New(op, fault.TooLarge, "%d key windows, limit %d", windows, maxWindows)
	}
	k.making.Lock()
	defer k.making.Unlock()
	for first := 0; first < windows; first += together {
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		err := k.bucket.Update(func(t *kv.Txn) error { return k.make(t, video, first, min(first+together, windows)) })
		if err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}

// together is how many keys are written in one transaction.
const together = 1000

// make creates the missing keys of the windows from first to after-1. The caller holds k.making.
func (k *Keys) make(t *kv.Txn, video model.VideoID, first, after int) error {
	refs, has := make([]kv.Ref, after-first), make([]bool, after-first)
	for i := range refs {
		refs[i] = kv.Ref{Bucket: k.bucket, Key: row(video, first+i)}
	}
	if err := k.bucket.Read(refs, func(i int, _ []byte, _ error) error { has[i] = true; return nil }); err != nil {
		return err
	}
	for i, ref := range refs {
		if has[i] {
			continue
		}
		id := ref.Key
		var key [KeyBytes]byte
		_, _ = rand.Read(key[:]) // never returns an error
		if err := t.Put(k.bucket, id, k.wrap.Seal(key[:], string(id))); err != nil {
			return err
		}
	}
	return nil
}

// Copy gives the windows from to on the keys of count windows that begin with from, durably. It replaces the keys that
// they have, so no file may use them. Windows in between get keys of their own.
func (k *Keys) Copy(ctx context.Context, video model.VideoID, from, to, count int) error {
	const op = "origin/media/crypt.Copy"
	if err := k.Make(ctx, video, to+count); err != nil {
		return err
	}

	sources := make([]Window, count)
	for i := range sources {
		sources[i] = Window{video, from + i}
	}
	for some := range slices.Chunk(sources, together) {
		found, err := k.Read(ctx, some)
		if err != nil {
			return err
		}
		err = k.bucket.Update(func(t *kv.Txn) error {
			for i, source := range found {
				if source.Err != nil {
					return source.Err
				}
				id := row(video, some[i].Number-from+to)
				if err := t.Put(k.bucket, id, k.wrap.Seal(source.Key[:], string(id))); err != nil {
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

// Key returns the content key of a window. It is NotFound if there is none, Corrupt if the row is damaged or the master key is
// wrong.
func (k *Keys) Key(ctx context.Context, video model.VideoID, window int) ([KeyBytes]byte, error) {
	found, err := k.Read(ctx, []Window{{video, window}})
	if err != nil {
		return [KeyBytes]byte{}, err
	}
	return found[0].Key, found[0].Err
}

// Window names a key window of a video.
type Window struct {
	Video  model.VideoID
	Number int
}

// Result is the content key of a window, or the error that Key returns for it.
type Result struct {
	Key [KeyBytes]byte
	Err error
}

// Read returns the content keys of several windows, in their order, with one query.
func (k *Keys) Read(_ context.Context, windows []Window) ([]Result, error) {
	const op = "origin/media/crypt.Read"
	refs := make([]kv.Ref, len(windows))
	for i, w := range windows {
		refs[i] = kv.Ref{Bucket: k.bucket, Key: row(w.Video, w.Number)}
	}
	out, found := make([]Result, len(windows)), make([]bool, len(windows))
	err := k.bucket.Read(refs, func(i int, sealed []byte, err error) error {
		if found[i] = true; err != nil {
			out[i].Err = fault.Wrap(op, err)
		} else if plain, err := k.wrap.Open(sealed, string(refs[i].Key)); err != nil || len(plain) != KeyBytes {
			out[i].Err = fault.New(op, fault.Corrupt, "key of video %s window %d cannot be decrypted: is this the right master key?", windows[i].Video, windows[i].Number)
		} else {
			out[i].Key = [KeyBytes]byte(plain)
		}
		return nil
	})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	for i, w := range windows {
		if !found[i] {
			out[i].Err = fault.New(op, fault.NotFound, "video %s has no key window %d", w.Video, w.Number)
		}
	}
	return out, nil
}

// Drop deletes a video's keys. Its segments can never be decrypted again.
func (k *Keys) Drop(ctx context.Context, video model.VideoID) error { return k.DropFrom(ctx, video, 0) }

// DropFrom deletes a video's keys from a window on.
func (k *Keys) DropFrom(_ context.Context, video model.VideoID, first int) error {
	const op = "origin/media/crypt.Drop"
	var rows [][]byte
	err := k.bucket.Scan(prefix(video), row(video, first), func(key, _ []byte) (bool, error) {
		rows = append(rows, append([]byte(nil), key...))
		return true, nil
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	for some := range slices.Chunk(rows, together) {
		err := k.bucket.Update(func(t *kv.Txn) error {
			for _, r := range some {
				if err := t.Delete(k.bucket, r); err != nil {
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

func prefix(video model.VideoID) []byte { return fmt.Appendf(nil, "%s/", video) }

// row is the database key of a content key, and its authenticated data.
func row(video model.VideoID, window int) []byte {
	return binary.BigEndian.AppendUint32(prefix(video), uint32(window))
}
