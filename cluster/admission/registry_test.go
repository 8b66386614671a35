package admission_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const providerKey = "k3y0fth3pr0v1d3r"

func sealer(t *testing.T) admission.Sealer {
	s, err := crypt.NewSealer(make([]byte, 32), "test")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// withRows opens a database, calls do with the registry's rows, and closes it.
func withRows(t *testing.T, dir string, do func(*kv.Bucket) error) {
	t.Helper()
	db, err := kv.Open(kv.Config{Dir: dir, Sync: true})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()

	movable, _ := db.Movable() // as an origin has it
	if err := do(movable.Bucket("admission")); err != nil {
		t.Fatal(err)
	}
}

func filesWithKey(t *testing.T, dir string) (found []string) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if bytes.Contains([]byte(read(t, filepath.Join(dir, f.Name()))), []byte(providerKey)) {
			found = append(found, f.Name())
		}
	}
	return found
}

func wantChains(t *testing.T, dir, want string) {
	t.Helper()
	withRows(t, dir, func(rows *kv.Bucket) error {
		r, err := admission.OpenRegistry(rows, sealer(t))
		if got := r.All().Chains; got != want {
			t.Errorf("chains %.80q, want %.80q", got, want)
		}
		return err
	})
	if found := filesWithKey(t, dir); len(found) > 0 {
		t.Errorf("the provider's key is readable in %v", found)
	}
}

func TestProvidersAreStoredSealed(t *testing.T) {
	dir, chains := t.TempDir(), "https://rpc.example/"+providerKey
	withRows(t, dir, func(rows *kv.Bucket) error {
		r, err := admission.OpenRegistry(rows, sealer(t))
		if err != nil {
			return err
		}
		_, err = r.Merge(admission.Records{Chains: chains, ChainsSetAt: 1})
		return err
	})
	wantChains(t, dir, chains)
}

func TestProvidersInPlainTextLeaveTheFiles(t *testing.T) {
	for name, padding := range map[string]int{"in a table": 0, "in the value log": 8 << 10} {
		t.Run(name, func(t *testing.T) {
			dir, chains := t.TempDir(), ""
			writePlain := func(version int) {
				chains = fmt.Sprint("https://rpc.example/", providerKey, "/", version, strings.Repeat(" ", padding))
				withRows(t, dir, func(rows *kv.Bucket) error {
					if err := rows.Put(fmt.Append(nil, "other/", version), make([]byte, 1<<20)); err != nil {
						return err
					}
					return rows.Put([]byte("chains"), fmt.Appendf(nil, `{"yaml":%q,"set_at_unix_millis":%d}`, chains, version))
				})
			}

			writePlain(1)
			writePlain(2)
			if len(filesWithKey(t, dir)) == 0 {
				t.Fatal("the search finds no key in plain text")
			}
			wantChains(t, dir, chains)
			wantChains(t, dir, chains)

			writePlain(3) // after a rollback
			wantChains(t, dir, chains)
		})
	}
}
