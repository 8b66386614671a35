package restore

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func quiet(cli.BackupProgress) {}

func file(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// emptyOrigin returns the settings of a stopped origin that can be backed up, but not started.
func emptyOrigin(t *testing.T) conf.Config {
	t.Helper()
	c := conf.Default()
	c.Node.Name, c.Node.DataDir, c.Origin.MasterKeyFile = "origin-1", t.TempDir(), file(t, "the master key")
	c.Backup = conf.Backup{URL: t.TempDir(), KeyFile: file(t, "correct horse battery staple")}
	if err := os.Mkdir(filepath.Join(c.Node.DataDir, "blobs"), 0o700); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestFailedRestoreNamesOnlyWhatItCreated(t *testing.T) {
	tier.Slow(t)
	c := emptyOrigin(t)
	v := Verbs{Version: "v1"}
	if _, err := v.stopped(t.Context(), c, quiet); err != nil {
		t.Fatal(err)
	}
	fails := func(without string, want fault.Kind) string {
		t.Helper()
		if err := os.RemoveAll(filepath.Join(c.Backup.URL, without)); err != nil {
			t.Fatal(err)
		}
		to := filepath.Join(t.TempDir(), "copy")
		_, err := v.Restore(t.Context(), c.Backup, cli.RestoreOptions{DataDir: to}, quiet)
		if err == nil || fault.KindOf(err) != want {
			t.Fatalf("without %s: %v", without, err)
		}
		return strings.ReplaceAll(err.Error(), to, "COPY")
	}
	if got := fails("nothing", fault.Invalid); !strings.HasSuffix(got, "delete what was restored: COPY") {
		t.Errorf("the origin cannot start: %s", got)
	}
	if got := fails("data", fault.NotFound); !strings.HasSuffix(got, "delete what was restored: COPY") {
		t.Errorf("the data folder was created: %s", got)
	}
	if got := fails("index", fault.NotFound); strings.Contains(got, "delete") {
		t.Errorf("nothing was created: %s", got)
	}
}

// The copy would delete content that only the original knows.
func TestCopyCannotUseTheBucketOfTheOriginal(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.Content.URL = t.TempDir()
	v := Verbs{Version: "v1"}
	if _, err := v.stopped(t.Context(), c, quiet); err != nil {
		t.Fatal(err)
	}
	to := t.TempDir()
	if _, err := v.Restore(t.Context(), c.Backup, cli.RestoreOptions{DataDir: to}, quiet); err == nil {
		t.Fatal("an origin without certificates was restored")
	}
	db, err := kv.Open(kv.Config{Dir: filepath.Join(to, "data", "db")})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: c.Origin.Content, Rows: db, Log: zap.NewNop()}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("the copy opens the bucket: %v", err)
	}
}

func TestNothingIsRestoredIntoABucketWithAnUnknownOwner(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.Content.URL = t.TempDir()
	if err := os.WriteFile(filepath.Join(c.Origin.Content.URL, store.OwnerObject), []byte("unreadable"), 0o600); err != nil {
		t.Fatal(err)
	}
	d, err := openData(t.Context(), c, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	defer d.close()
	for _, dir := range []string{"", "copy"} {
		n := node{ctx: t.Context(), dir: dir, data: d}
		if _, err := n.content(); err == nil {
			t.Errorf("restored to folder %q: the bucket can belong to another origin", dir)
		}
	}
}

func TestFilesThatVariablesNameAreKept(t *testing.T) {
	c := emptyOrigin(t)
	path := c.Origin.MasterKeyFile
	n := &node{ctx: t.Context(), environ: []string{"STREAMGATE_ORIGIN_MASTER_KEY_FILE=" + path}, log: zap.NewNop()}
	c.Node.DataDir = filepath.Join(t.TempDir(), "new")
	yaml, err := conf.WriteChanged(c)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range []struct {
		backup.File
		text string
	}{{backup.File{Name: backup.ConfigFile}, string(yaml)}, {backup.File{Name: "settings/origin.master_key_file", Setting: "origin.master_key_file"}, "another key"}} {
		w, err := n.file(f.File)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(f.text)); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(path); string(got) != "the master key" {
		t.Errorf("the file has %q, %v", got, err)
	}
}

func TestExistingFileIsKeptIfItIsIdenticalOrWasPassed(t *testing.T) {
	path := file(t, "in place")
	for _, c := range []struct {
		setting, text string
		from          conf.Backup
		kept          bool
	}{
		{"origin.master_key_file", "in place", conf.Backup{}, true},
		{"origin.master_key_file", "other", conf.Backup{KeyFile: path}, false},
		{"backup.key_file", "other", conf.Backup{KeyFile: file(t, "in place")}, false},
		{"backup.key_file", "other", conf.Backup{KeyFile: path}, true},
		{"backup.ca_file", "other", conf.Backup{CAFile: path}, true},
		{"backup.credentials_file", "other", conf.Backup{CredentialsFile: path}, true},
		{"origin.content.credentials_file", "other", conf.Backup{CredentialsFile: path}, true},
	} {
		n := &node{from: c.from, root: &os.Root{}}
		*backup.Paths(&n.conf)[c.setting] = path
		w, err := n.file(backup.File{Setting: c.setting})
		if err != nil {
			t.Fatal(err)
		}
		_, _ = w.Write([]byte(c.text))
		err = w.Close()
		if now, _ := os.ReadFile(path); (err == nil) != c.kept || (len(n.kept) == 1) != c.kept || string(now) != "in place" || len(n.files) > 0 {
			t.Errorf("%+v: %v; the file has %q, to be deleted: %q", c, err, now, n.files)
		}
	}
}

func TestFailedRestoreNeverAdvisesDeletingABucketInUse(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.Content.URL = t.TempDir()
	for _, wasEmpty := range []bool{true, false} {
		db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if err := db.Bucket("database").Put([]byte("id"), []byte("mine")); err != nil {
			t.Fatal(err)
		}
		n := &node{ctx: t.Context(), conf: c, log: zap.NewNop(), data: data{db: db, conf: c, log: zap.NewNop()}}
		if err := n.checkBucket(); err != nil {
			t.Fatal(err)
		}
		if _, err := n.content(); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(strings.Join(n.created(), " "), "the content of") != wasEmpty || (n.data.history.Held() == nil) != wasEmpty {
			t.Errorf("empty bucket %t: to be deleted: %q, hold %v", wasEmpty, n.created(), n.data.history.Held())
		}
	}
}

func TestServiceCanOpenWhatABackupByRootLeaves(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.Content.URL = t.TempDir()
	const service = 65534
	folders := []string{c.Node.DataDir, c.Origin.Content.URL, c.Backup.URL}
	for _, dir := range folders {
		if os.Geteuid() != 0 {
			break // everything has the same owner
		}
		if err := os.Chown(dir, service, service); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := (Verbs{Version: "v1"}).stopped(t.Context(), c, quiet); err != nil {
		t.Fatal(err)
	}
	owner := func(path string) uint32 {
		info, err := os.Lstat(path)
		if err != nil {
			t.Fatal(err)
		}
		return info.Sys().(*syscall.Stat_t).Uid
	}
	for _, dir := range folders {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err == nil && owner(path) != owner(c.Node.DataDir) {
				t.Errorf("%s belongs to %d", path, owner(path))
			}
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}
}
