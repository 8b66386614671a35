package crypt_test

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

func open(t *testing.T, master byte) (*crypt.Keys, *kv.DB) {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return keys(t, db, master), db
}

func keys(t *testing.T, db *kv.DB, master byte) *crypt.Keys {
	t.Helper()
	k, err := crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{master}, 32))
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func TestKeysAreUniqueStableAndDeletable(t *testing.T) {
	k, _ := open(t, 1)
	for range 2 { // repeating Make changes nothing
		if err := k.Make(t.Context(), "v1", 3); err != nil {
			t.Fatal(err)
		}
	}
	seen := map[[16]byte]bool{}
	for w := range 3 {
		a, err := k.Key(t.Context(), "v1", w)
		if err != nil {
			t.Fatal(err)
		}
		b, err := k.Key(t.Context(), "v1", w)
		if err != nil || a != b || seen[a] {
			t.Fatalf("window %d: %x, %x, %v", w, a, b, err)
		}
		seen[a] = true
	}
	if _, err := k.Key(t.Context(), "v1", 3); fault.KindOf(err) != fault.NotFound {
		t.Fatalf("window 3: %v", err)
	}
	if err := k.Make(t.Context(), "v10", 1); err != nil {
		t.Fatal(err)
	}
	if err := k.Drop(t.Context(), "v1"); err != nil {
		t.Fatal(err)
	}
	if _, err := k.Key(t.Context(), "v1", 0); fault.KindOf(err) != fault.NotFound {
		t.Fatalf("after drop: %v", err)
	}
	if _, err := k.Key(t.Context(), "v10", 0); err != nil {
		t.Fatalf("another video's key was deleted too: %v", err)
	}
}

func TestKeyOfALaterFormatIsNotTouched(t *testing.T) {
	k, db := open(t, 1)
	later := db.Bucket("key").WithFormat(2)
	row := []byte("v1/\x00\x00\x00\x00")
	if err := later.Put(row, []byte("wrapped in another way")); err != nil {
		t.Fatal(err)
	}
	if err := k.Make(t.Context(), "v1", 2); err != nil {
		t.Error(err)
	}
	if _, err := k.Key(t.Context(), "v1", 0); fault.KindOf(err) != fault.Unsupported {
		t.Errorf("read: %v", err)
	}
	if err := k.Keep(t.Context(), "v1", make([][16]byte, 1)); fault.KindOf(err) != fault.Unsupported {
		t.Errorf("replaced: %v", err)
	}
	if raw, err := later.Get(row); err != nil || string(raw) != "wrapped in another way" {
		t.Errorf("%q, %v", raw, err)
	}
}

func TestKeysAreEncryptedAndBoundToTheirRow(t *testing.T) {
	k, db := open(t, 1)
	if err := k.Make(t.Context(), "v1", 2); err != nil {
		t.Fatal(err)
	}
	plain, err := k.Key(t.Context(), "v1", 0)
	if err != nil {
		t.Fatal(err)
	}
	var rows [][]byte
	err = db.Bucket("key").Scan(nil, nil, func(key, value []byte) (bool, error) {
		if bytes.Contains(value, plain[:]) {
			t.Error("a key is stored unencrypted")
		}
		rows = append(rows, append([]byte(nil), key...), append([]byte(nil), value...))
		return true, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := keys(t, db, 2).Key(t.Context(), "v1", 0); fault.KindOf(err) != fault.Corrupt {
		t.Fatalf("another master key: %v", err)
	}
	if err := db.Bucket("key").Put(rows[0], rows[3]); err != nil { // store window 1's key as window 0's
		t.Fatal(err)
	}
	if _, err := k.Key(t.Context(), "v1", 0); fault.KindOf(err) != fault.Corrupt {
		t.Fatalf("exchanged rows: %v", err)
	}
}

// Databases have keys in this format: the nonce, then the ciphertext.
func TestStoredKeysCanBeRead(t *testing.T) {
	k, db := open(t, 1)
	derived, err := hkdf.Key(sha256.New, bytes.Repeat([]byte{1}, 32), nil, "streamgate content keys", 32)
	if err != nil {
		t.Fatal(err)
	}
	block, err := aes.NewCipher(derived)
	if err != nil {
		t.Fatal(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		t.Fatal(err)
	}
	row, nonce, want := []byte("v1/\x00\x00\x00\x05"), []byte("twelve bytes"), [16]byte{7}
	if err := db.Bucket("key").Put(row, gcm.Seal(nonce, nonce, want[:], row)); err != nil {
		t.Fatal(err)
	}
	if got, err := k.Key(t.Context(), "v1", 5); got != want || err != nil {
		t.Errorf("%x, %v", got, err)
	}
	if err := db.Bucket("key").Put(row, []byte("short")); err != nil {
		t.Fatal(err)
	}
	if _, err := k.Key(t.Context(), "v1", 5); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("a damaged row: %v", err)
	}
}
