package backup

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"time"

	"filippo.io/age"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

const (
	// keyObject has the archive's key, encrypted with the operator's.
	keyObject = "key.age"
	keyFormat = 1
	// minKey is the shortest key or passphrase in characters.
	minKey = 16
	// workFactor makes guessing passphrases expensive: 32 MiB of memory for each try.
	workFactor, maxWorkFactor = 15, 20
)

// Config says where an archive is and what opens it.
type Config struct {
	Objects objects.Store
	Key     []byte // the content of the key file: any text, such as 64 random hex digits or a passphrase
	Log     *zap.Logger
	Now     func() time.Time // nil for time.Now
}

// Archive is an open archive. It is safe for concurrent use, except that an origin makes one backup at
// a time.
type Archive struct {
	objects objects.Store
	seal    *sealer
	log     *zap.Logger
	now     func() time.Time
}

// wrapped is the content of keyObject.
type wrapped struct {
	Format int    `json:"format"`
	Key    []byte `json:"key"`
}

// CheckKey returns Invalid for the content of a key file that is too short.
func CheckKey(key []byte) error {
	if n := len(bytes.TrimSpace(key)); n < minKey {
		return fault.New("origin/transfer/backup.CheckKey", fault.Invalid, "the backup key has %d characters, want at least %d", n, minKey)
	}
	return nil
}

// Open opens an archive. With create it makes a new one if there is none; otherwise that is NotFound.
func Open(ctx context.Context, cfg Config, create bool) (*Archive, error) {
	const op = "origin/transfer/backup.Open"
	if err := CheckKey(cfg.Key); err != nil {
		return nil, err
	}
	a := &Archive{objects: cfg.Objects, log: cfg.Log, now: cfg.Now}
	if a.now == nil {
		a.now = time.Now
	}
	if a.log == nil {
		a.log = zap.NewNop()
	}
	passphrase := string(bytes.TrimSpace(cfg.Key))
	key, err := a.readKey(ctx, passphrase)
	if err != nil && fault.KindOf(err) == fault.NotFound && create {
		if err = a.writeKey(ctx, passphrase); err == nil {
			key, err = a.readKey(ctx, passphrase) // another origin may have made one at the same time
		}
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	a.seal, err = newSealer(key)
	return a, fault.Wrap(op, err)
}

func (a *Archive) readKey(ctx context.Context, passphrase string) ([]byte, error) {
	const op = "origin/transfer/backup.readKey"
	b, err := objects.ReadAll(ctx, a.objects, keyObject, 4<<10)
	if err != nil {
		if fault.KindOf(err) == fault.NotFound {
			err = fault.New(op, fault.NotFound, "there is no backup at %s", a.objects)
		}
		return nil, err
	}
	id, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	id.SetMaxWorkFactor(maxWorkFactor)
	r, err := age.Decrypt(bytes.NewReader(b), id)
	if err != nil {
		if mismatch := (*age.NoIdentityMatchError)(nil); errors.As(err, &mismatch) {
			return nil, fault.New(op, fault.Invalid, "the key does not decrypt the backups at %s: use the key file that they were made with", a.objects)
		}
		return nil, fault.New(op, fault.Corrupt, "%s at %s: %v", keyObject, a.objects, err)
	}
	raw, err := io.ReadAll(r)
	var w wrapped
	if err == nil {
		err = json.Unmarshal(raw, &w)
	}
	switch {
	case err != nil:
		return nil, fault.New(op, fault.Corrupt, "%s at %s: %v", keyObject, a.objects, err)
	case w.Format > keyFormat:
		return nil, fault.New(op, fault.Unsupported, "the backups have format %d, and this release reads formats up to %d: use a newer release", w.Format, keyFormat)
	case len(w.Key) < 32:
		return nil, fault.New(op, fault.Corrupt, "%s at %s has no key", keyObject, a.objects)
	}
	return w.Key, nil
}

// writeKey makes the archive's key. Nothing is written if there are backups that need another one.
func (a *Archive) writeKey(ctx context.Context, passphrase string) error {
	const op = "origin/transfer/backup.writeKey"
	for _, folder := range []string{snapshotFolder, dataFolder} {
		for _, err := range a.objects.List(ctx, folder, "") {
			if err != nil {
				return err
			}
			return fault.New(op, fault.Conflict, "%s has backups, but the object %s, which is needed to decrypt them, is missing: restore it, or use an empty folder", a.objects, keyObject)
		}
	}
	to, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	to.SetWorkFactor(workFactor)
	key := make([]byte, 32)
	_, _ = rand.Read(key) // never fails
	raw, err := json.Marshal(wrapped{keyFormat, key})
	if err != nil {
		return err
	}
	var out bytes.Buffer
	w, err := age.Encrypt(&out, to)
	if err == nil {
		_, err = w.Write(raw)
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	return a.put(ctx, keyObject, out.Bytes())
}

func (a *Archive) put(ctx context.Context, name string, b []byte) error {
	return a.objects.Put(ctx, name, bytes.NewReader(b), int64(len(b)), nil)
}

// read returns the content of an object.
func (a *Archive) read(ctx context.Context, name string) ([]byte, error) {
	b, err := objects.ReadAll(ctx, a.objects, name, maxObject)
	if err != nil {
		return nil, err
	}
	return a.seal.open(name, b)
}

func (a *Archive) readJSON(ctx context.Context, name string, to any) error {
	b, err := a.read(ctx, name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(b, to); err != nil {
		return fault.New("origin/transfer/backup.read", fault.Corrupt, "object %s: %v", name, err)
	}
	return nil
}

// cutFolder splits the name of an object into its folder, with the slash, and the rest.
func cutFolder(name string) (folder, rest string) {
	i := strings.LastIndexByte(name, '/') + 1
	return name[:i], name[i:]
}
