package studio

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/inventory"
)

const (
	format         = 1
	masterKeyBytes = 32
)

// envelope is the content of the file.
type envelope struct {
	Format int    `json:"format"`
	Sealed []byte `json:"sealed"` // a nonce, and the JSON of Settings under AES-256-GCM
}

// Path returns where a node keeps the settings.
func Path(c conf.Config) string { return filepath.Join(c.Node.DataDir, "setup.json") }

// Read returns a node's settings, which are empty if it has none.
func Read(c conf.Config) (Settings, error) {
	const op = "internal/conf/studio.Read"
	raw, err := os.ReadFile(Path(c))
	if errors.Is(err, fs.ErrNotExist) {
		return Settings{}, nil
	}
	if err != nil {
		return Settings{}, fault.As(op, fault.Invalid, err)
	}

	s, err := Unseal(c, raw)
	if err != nil && fault.KindOf(err) == fault.Corrupt {
		return s, fault.New(op, fault.Corrupt, "%s is damaged, or origin.master_key_file has another key: bring back the right file, "+
			"or move %[1]s away and enter the chain, email and backups in the studio again", Path(c))
	}
	return s, fault.Wrap(op, err)
}

// Write stores the settings durably.
func (s Settings) Write(c conf.Config) error {
	sealed, err := s.Seal(c)
	if err != nil {
		return err
	}
	if err := conf.WriteSecret(Path(c), sealed); err != nil {
		return err
	}

	_ = inventory.Add(Path(c)) // the settings are stored, and the next start tries again
	return nil
}

// Seal encrypts the settings with a key that derives from the node's master key.
func (s Settings) Seal(c conf.Config) ([]byte, error) {
	const op = "internal/conf/studio.Seal"
	aead, err := cipherOf(c)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	plain, err := compat.Rewrite(s.stored, s)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	sealed, err := json.Marshal(envelope{Format: format, Sealed: aead.Seal(nil, nil, plain, nil)})
	return sealed, fault.Wrap(op, err)
}

// Unseal reverses Seal. It fails with Corrupt for damaged bytes, and for those of another master key.
func Unseal(c conf.Config, sealed []byte) (Settings, error) {
	const op = "internal/conf/studio.Unseal"
	var e envelope
	if err := json.Unmarshal(sealed, &e); err != nil {
		return Settings{}, fault.As(op, fault.Corrupt, err)
	}
	if err := compat.Check("the studio's setup", e.Format, format); err != nil {
		return Settings{}, err
	}

	aead, err := cipherOf(c)
	if err != nil {
		return Settings{}, fault.Wrap(op, err)
	}
	plain, err := aead.Open(nil, nil, e.Sealed, nil)
	if err != nil {
		return Settings{}, fault.As(op, fault.Corrupt, err)
	}

	s := Settings{stored: plain}
	err = json.Unmarshal(plain, &s)
	return s, fault.As(op, fault.Corrupt, err)
}

func cipherOf(c conf.Config) (cipher.AEAD, error) {
	master, err := conf.ReadSecret(c.Origin.MasterKeyFile, masterKeyBytes)
	if err != nil {
		return nil, err
	}

	key, err := hkdf.Key(sha256.New, master, nil, "streamgate studio setup", sha256.Size)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
