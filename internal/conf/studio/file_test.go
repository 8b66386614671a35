package studio

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withMasterKey returns a node in a folder, whose key repeats a digit.
func withMasterKey(t *testing.T, dir, digit string) (c conf.Config) {
	c.Node.DataDir = dir
	c.Origin.MasterKeyFile = filepath.Join(t.TempDir(), "master.key")
	must(t, os.WriteFile(c.Origin.MasterKeyFile, []byte(strings.Repeat(digit, 64)), 0o600))
	return c
}

func TestSettingsAreSealedAndKeepTheFieldsOfLaterReleases(t *testing.T) {
	c := withMasterKey(t, t.TempDir(), "1")
	s := Settings{Mail: &Mail{Password: "hunter2"}, stored: []byte(`{"later":1}`)}
	must(t, s.Write(c))

	raw, err := os.ReadFile(Path(c))
	must(t, err)
	read, err := Read(c)
	must(t, err)
	if bytes.Contains(raw, []byte("hunter2")) || read.Mail.Password != "hunter2" || !bytes.Contains(read.stored, []byte(`"later":1`)) {
		t.Errorf("%s is read as %s", raw, read.stored)
	}

	read.Mail = nil
	must(t, read.Write(c))
	if read, err = Read(c); err != nil || bytes.Contains(read.stored, []byte("hunter2")) {
		t.Errorf("after the removal: %s, %v", read.stored, err)
	}
}

func TestUnreadableSettingsAreNeverTakenForNone(t *testing.T) {
	c := withMasterKey(t, t.TempDir(), "1")
	must(t, Settings{}.Write(c))

	_, err := Read(withMasterKey(t, c.Node.DataDir, "2"))
	if fault.KindOf(err) != fault.Corrupt || !strings.Contains(err.Error(), Path(c)) {
		t.Errorf("with another master key: %v", err)
	}

	for content, want := range map[string]fault.Kind{"": fault.Corrupt, "{}": fault.Corrupt, `{"format":2}`: fault.Unsupported} {
		must(t, os.WriteFile(Path(c), []byte(content), 0o600))
		if _, err := Read(c); err == nil || fault.KindOf(err) != want {
			t.Errorf("%q: %v", content, err)
		}
	}
}
