package secret

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

var (
	oldest = strings.Repeat("a1", 32)
	newest = strings.Repeat("b2", 32)
	noon   = time.Date(2026, 12, 20, 12, 0, 0, 0, time.UTC)
)

func open(t *testing.T, lines ...string) *Store {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cluster.secret")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	b, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestFileWithOneSecretGivesTheKeysOfTheFirstRelease(t *testing.T) {
	all := open(t, strings.Repeat("00", 32)).Keys("ticket").All()
	if got, want := hex.EncodeToString(all[0].Bytes), "14b431300a7f60a782545af1b56c46d9a9886d3e56fa4a990e1a788ab4b9fe10"; len(all) != 1 || got != want {
		t.Errorf("%d keys, first %s, want %s", len(all), got, want)
	}
}

func TestKeysFollowTheFile(t *testing.T) {
	b := open(t, oldest)
	keys := b.Keys("ticket")
	was := keys.All()[0].Bytes
	if err := os.WriteFile(b.path, []byte(newest+"\n"+oldest+" 2026-12-21T10:00:00Z"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := b.read(); err != nil {
		t.Fatal(err)
	}
	now := keys.All()
	if len(now) != 2 || bytes.Equal(now[0].Bytes, was) || !bytes.Equal(now[1].Bytes, was) {
		t.Fatalf("%d keys; the old one must be second", len(now))
	}
	if end := noon.Add(22 * time.Hour); !now[1].Accepts(noon, end.Add(-time.Second)) || now[1].Accepts(noon, end) {
		t.Error("the old secret must be accepted until 10:00 and no longer")
	}
	if err := os.WriteFile(b.path, []byte("half a li"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := b.read(); err == nil || b.Trouble() == nil || len(keys.All()) != 2 {
		t.Errorf("a broken file: %v; the previous secrets must stay in use", err)
	}
}

func TestChangesSurviveARestartAndExpire(t *testing.T) {
	b := open(t, oldest)
	fresh := New(noon)
	if err := b.Change(func(all []Secret) []Secret {
		old := all[0]
		old.Retired, old.Until, old.Login = noon, noon.Add(24*time.Hour), 13*time.Hour
		return []Secret{fresh, old}
	}); err != nil || b.Unsaved() != nil {
		t.Fatal(err, b.Unsaved())
	}
	again, err := Open(b.path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(Encode(again.Secrets()), Encode(b.Secrets())) || again.Secrets()[1].Login != 13*time.Hour {
		t.Errorf("after a restart: %q", Encode(again.Secrets()))
	}
	again.expire(noon.Add(24 * time.Hour))
	if raw, err := os.ReadFile(b.path); err != nil || bytes.Contains(raw, []byte(oldest)) || len(again.Secrets()) != 1 {
		t.Errorf("an expired secret is still in the file: %v", err)
	}
}

func TestFileFromBeforeAReplacementIsNotUsed(t *testing.T) {
	b := open(t, newest+" made=2026-12-20T12:00:00Z", oldest+" 2026-12-21T12:00:00Z")
	for file, want := range map[string]string{oldest: newest, strings.Repeat("c3", 32): strings.Repeat("c3", 32)} {
		if err := os.WriteFile(b.path, []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := b.read(); err != nil {
			t.Fatal(err)
		}
		if got := hex.EncodeToString(b.Secrets()[0].Value()); got != want {
			t.Errorf("after a file with %.4s the node signs with %.4s, want %.4s", file, got, want)
		}
		b = open(t, newest+" made=2026-12-20T12:00:00Z", oldest+" 2026-12-21T12:00:00Z")
	}
}

func TestSecretsThatCannotBeWrittenAreUsedFromMemory(t *testing.T) {
	b := open(t, oldest)
	b.path = filepath.Join(b.path, "not a folder")
	fresh := New(noon)
	if err := b.Change(func(all []Secret) []Secret { return append([]Secret{fresh}, all...) }); err != nil {
		t.Fatal(err)
	}
	if b.Secrets()[0].ID != fresh.ID || b.Unsaved() == nil {
		t.Errorf("in use: %v, unsaved: %v", b.Secrets(), b.Unsaved())
	}
}

func TestOldKeyOnlyAcceptsWhatWasIssuedInItsTime(t *testing.T) {
	k := Key{Retired: noon, Until: noon.Add(24 * time.Hour), Login: 13 * time.Hour}
	for _, c := range []struct {
		name              string
		from, signed, now time.Time
		want              bool
	}{
		{"signed in before the removal", noon.Add(-time.Hour), noon.Add(-55 * time.Minute), noon.Add(time.Hour), true},
		{"signed in after the removal", noon.Add(time.Second), noon.Add(5 * time.Minute), noon.Add(time.Hour), false},
		{"prolonged", noon.Add(-10 * time.Hour), noon.Add(-10 * time.Hour), noon.Add(4 * time.Hour), false},
		{"after the secret's end", noon.Add(-time.Minute), noon.Add(12 * time.Hour), noon.Add(24 * time.Hour), false},
	} {
		if got := k.AcceptsLogin(c.from, c.signed, c.now); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}

func TestErrorsNeverContainASecret(t *testing.T) {
	for _, file := range []string{"", oldest[:20], oldest + " " + newest, oldest + " made=" + newest, oldest + "\n" + newest + " x x",
		oldest + " 2026-12-21T10:00:00Z", strings.Repeat("zz", 32), "made=" + oldest} {
		_, err := Parse([]byte(file))
		if err == nil {
			t.Errorf("accepted: %q", file)
		} else if strings.Contains(err.Error(), "a1a1") || strings.Contains(err.Error(), "b2b2") {
			t.Errorf("the error contains a secret: %v", err)
		}
	}
	s := New(noon)
	if text := fmt.Sprintf("%v %+v %s %x", s, s, s, s); strings.Contains(text, hex.EncodeToString(s.Value())) {
		t.Errorf("prints as %s", text)
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(oldest))
	f.Add([]byte(oldest + " login=3h"))
	f.Add([]byte(oldest + " retired=2026-12-20T10:00:00Z login=-3h"))
	f.Add([]byte("# new first\n" + newest + " made=2026-12-20T12:00:00.5Z\n" + oldest + " 2026-12-21T10:00:00Z retired=2026-12-20T10:00:00Z login=13h later=x # old\n"))
	f.Fuzz(func(t *testing.T, file []byte) {
		all, err := Parse(file)
		if err != nil {
			return
		}
		again, err := Parse(Encode(all))
		if err != nil || !slices.EqualFunc(all, again, func(a, b Secret) bool {
			return a.ID == b.ID && a.Made.Equal(b.Made) && a.Retired.Equal(b.Retired) && a.Until.Equal(b.Until) && a.Login == b.Login
		}) {
			t.Errorf("%q is read as %v, then as %v (%v)", file, all, again, err)
		}
	})
}
