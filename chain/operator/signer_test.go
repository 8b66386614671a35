package operator_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/accounts/keystore"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
)

func TestKeyFromKeystoreNeedsThePassword(t *testing.T) {
	k := key(t)
	private, err := crypto.HexToECDSA(strings.TrimPrefix(k.Hex(), "0x"))
	if err != nil {
		t.Fatal(err)
	}
	stored := &keystore.Key{Address: common.Address(k.Address()), PrivateKey: private}
	file, err := keystore.EncryptKey(stored, "open", keystore.LightScryptN, keystore.LightScryptP)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	write := func(name, text string) string {
		p := filepath.Join(dir, name)
		if err := os.WriteFile(p, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return p
	}
	path := write("key.json", string(file))
	got, err := operator.KeyFromKeystore(path, write("good", "open\n"))
	if err != nil || got.Address() != k.Address() {
		t.Fatalf("%v, %v", got, err)
	}
	if _, err := operator.KeyFromKeystore(path, write("bad", "shut")); fault.KindOf(err) != fault.Invalid || strings.Contains(err.Error(), "shut") {
		t.Errorf("wrong password: %v", err)
	}
}
