//go:build !edge

package doctor

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// expect checks the findings' outcomes, as in "content bucket ok, backup bucket FAIL", and that they contain a text.
func expect(t *testing.T, got []cli.Finding, outcomes, text string) {
	t.Helper()
	var marks []string
	for _, f := range got {
		mark := map[bool]string{true: "ok", false: "FAIL"}[f.OK]
		if f.Warning {
			mark = "warn"
		}
		if marks = append(marks, f.Check+" "+mark); (f.Fix == "") != (mark == "ok") {
			t.Errorf("%s has the fix %q", mark, f.Fix)
		}
	}
	if strings.Join(marks, ", ") != outcomes || !strings.Contains(fmt.Sprint(got), text) {
		t.Errorf("got %+v, want %s with %q", got, outcomes, text)
	}
}

// refusing refuses requests for objects with one method, or all requests.
func refusing(method string, status int, code string) s3test.Settings {
	return s3test.Settings{Intercept: func(w http.ResponseWriter, r *http.Request) bool {
		refused := method == "" || r.Method == method && strings.Contains(r.URL.Path, "/prefix/")
		if refused {
			s3test.Refuse(w, status, code)
		}
		return refused
	}}
}

func bothIn(url, credentials string) conf.Config {
	c := conf.Default()
	c.Origin.Content = conf.Content{URL: url, CredentialsFile: credentials}
	c.Backup.URL, c.Backup.CredentialsFile = url, credentials
	return c
}

func TestBucketsAreProbed(t *testing.T) {
	const fails, onlyContentFails = "content bucket FAIL, backup bucket FAIL", "content bucket FAIL, backup bucket warn"
	for name, c := range map[string]struct {
		bucket         s3test.Settings
		outcomes, text string
	}{
		"healthy":     {s3test.Settings{}, "content bucket ok, backup bucket ok", "s3://fake/prefix/"},
		"missing":     {refusing("", http.StatusNotFound, "NoSuchBucket"), fails, "does not exist"},
		"wrong key":   {refusing("", http.StatusForbidden, "InvalidAccessKeyId"), fails, "correct backup.credentials_file"},
		"read-only":   {refusing(http.MethodPut, http.StatusForbidden, "AccessDenied"), fails, "cannot write an object"},
		"write-only":  {refusing(http.MethodGet, http.StatusForbidden, "AccessDenied"), fails, "cannot read an object"},
		"no deletion": {refusing(http.MethodDelete, http.StatusForbidden, "AccessDenied"), onlyContentFails, "cannot delete an object"},
		"retention":   {s3test.Settings{Retains: func(string) bool { return true }}, onlyContentFails, "retention rule"},
		"Object Lock": {s3test.Settings{Lock: true}, "content bucket ok, content lifecycle warn, backup bucket ok, backup lifecycle warn", "NoncurrentVersionExpiration"},
	} {
		t.Run(name, func(t *testing.T) {
			bucket := s3test.NewFake(t, c.bucket)
			expect(t, checkStorage(t.Context(), bothIn(bucket.URL, bucket.Credentials), time.Minute), c.outcomes, c.text)
			if left := bucket.Stored(); len(left) > 0 && c.outcomes != onlyContentFails {
				t.Errorf("left: %q", left)
			}
		})
	}
}

func TestSuggestedRuleKeepsBackupsLonger(t *testing.T) {
	bucket := s3test.NewFake(t, s3test.Settings{Lock: true})
	got := checkStorage(t.Context(), bothIn(bucket.URL, bucket.Credentials), time.Minute)
	expect(t, got[:2], "content bucket ok, content lifecycle warn", `"NoncurrentDays":7}`)
	expect(t, got[2:], "backup bucket ok, backup lifecycle warn", `"NoncurrentDays":30}`)
}

func TestEmptyDatabaseLeavesFoldersAlone(t *testing.T) {
	dir := t.TempDir()
	for _, url := range []string{dir, dir + "/new", "file://" + dir + "/new"} {
		expect(t, checkUnused(t.Context(), conf.Content{URL: url}, time.Minute), "", "")
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left: %v, %v", left, err)
	}
}

func TestSilentBucketEndsTheCheck(t *testing.T) {
	bucket := s3test.NewFake(t, s3test.Settings{Intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		<-r.Context().Done()
		return true
	}})
	expect(t, checkStorage(t.Context(), bothIn(bucket.URL, bucket.Credentials), 10*time.Millisecond), "content bucket FAIL, backup bucket FAIL", "no response within 10ms")
}

func TestFoldersAreProbedAndNotCreated(t *testing.T) {
	dir := t.TempDir()
	c := bothIn(dir, "")
	c.Backup.URL = filepath.Join(dir, "not/yet")
	expect(t, checkStorage(t.Context(), c, time.Minute), "content folder ok, backup folder ok", "made when it is first used")
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left: %v, %v", left, err)
	}
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	c = bothIn(file, "")
	c.Backup.URL = filepath.Join(file, "below")
	expect(t, checkStorage(t.Context(), c, time.Minute), "content folder FAIL, backup folder FAIL", "not a directory")
	expect(t, checkStorage(t.Context(), conf.Default(), time.Minute), "", "")
}

func TestDatabaseIsChecked(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := conf.Default()
	c.Origin.DatabaseFile = filepath.Join(t.TempDir(), "database")
	check := func(url string) []cli.Finding {
		if err := os.WriteFile(c.Origin.DatabaseFile, []byte(url+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return checkStorage(t.Context(), c, time.Minute)
	}
	expect(t, checkStorage(t.Context(), c, time.Minute), "database FAIL", "origin.database_file")
	server := pgtest.Start(t)
	// A busy machine can add a warning about the round trip.
	expect(t, check(server.URL)[:1], "database ok", "tables are made when the node starts")
	checkState(t, c, server.Database(t), server.URL)
	if out, err := server.Query(t, "CREATE ROLE guest LOGIN; REVOKE CREATE ON SCHEMA public FROM PUBLIC"); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	_, address, _ := strings.Cut(server.URL, "@")
	expect(t, check("postgres://guest@" + address)[:1], "database FAIL", "GRANT")
	server.Stop(t)
	got := check("postgres://guest:s3cr3t@" + address)
	if expect(t, got, "database FAIL", "that the server runs"); strings.Contains(fmt.Sprint(got), "s3cr3t") {
		t.Errorf("the password is shown: %+v", got)
	}
}

// checkState compares an empty database with its content, and then with content that a later state of it has used.
// The database at empty has no tables, and cannot use that content.
func checkState(t *testing.T, c conf.Config, url, empty string) {
	c.Origin.Content.URL = t.TempDir()
	engine, err := postgres.Open(t.Context(), postgres.Config{URL: url, Node: "origin-1", Log: zap.NewNop()})
	if err == nil {
		err = engine.Lead(t.Context(), nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	rows := kv.UseEngine(engine, zap.NewNop())
	defer rows.Close()
	if _, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: c.Origin.Content, Rows: rows, MustClaim: true, Log: zap.NewNop()}); err != nil {
		t.Fatal(err)
	}
	expect(t, checkCurrent(t.Context(), c, url, time.Minute), "database state ok", "matches")
	other := c
	other.Origin.DatabaseFile = filepath.Join(t.TempDir(), "database")
	if err := os.WriteFile(other.Origin.DatabaseFile, []byte(empty), 0o600); err != nil {
		t.Fatal(err)
	}
	expect(t, checkDatabase(t.Context(), other, time.Minute)[:2], "database ok, database state FAIL", "the database is empty")
	if err := rows.Bucket("database").Delete([]byte("marks")); err != nil {
		t.Fatal(err)
	}
	expect(t, checkCurrent(t.Context(), c, url, time.Minute), "database state FAIL", "storage adopt")
}
