package objects_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/storage/objects/objectstest"
	"github.com/streamgate/streamgate/test/harness/s3test"
)

func TestFolder(t *testing.T) {
	objectstest.Run(t, func(t *testing.T) objects.Store {
		dir := t.TempDir()
		s, err := objects.Open(objects.Config{URL: dir})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if left, _ := filepath.Glob(dir + "/.unfinished/*"); len(left) != 0 {
				t.Errorf("unfinished files are left: %q", left)
			}
		})
		return s
	})
}

func TestBucket(t *testing.T) {
	server := s3test.Start(t)
	open := func(t *testing.T) objects.Store {
		s, err := objects.Open(objects.Config{URL: server.Bucket(t) + "&region=us-east-1", CredentialsFile: server.Credentials})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	objectstest.Run(t, open)
	objectstest.RunLarge(t, open)
}

func TestErrorsOfARealServerSayWhatToDo(t *testing.T) {
	server := s3test.Start(t)
	missing := strings.Replace(server.Bucket(t), "s3://", "s3://no-", 1)
	wrong := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(wrong, []byte("[default]\naws_access_key_id = test\naws_secret_access_key = wrong\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ url, file, want string }{
		{missing, server.Credentials, "bucket does not exist"},
		{server.Bucket(t), wrong, "rejects the credentials"},
	} {
		s, err := objects.Open(objects.Config{URL: c.url, CredentialsFile: c.file})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Put(t.Context(), "x", strings.NewReader("x"), 1, nil); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v, want %q", err, c.want)
		}
	}
}

func TestAddresses(t *testing.T) {
	for url, want := range map[string]string{
		"/srv/backups":        "",
		"file:///srv/backups": "",
		"s3://films/a/b?endpoint=https://s3.example.com&region=eu-west-1": "",
		"s3://films?endpoint=http://127.0.0.1:8333":                       "",
		"backups":                             "want an absolute path",
		"s3:///a":                             "want an absolute path",
		"s3://key:secret@films":               "contains credentials",
		"s3://films?endpoint=s3.example.com":  "want https://HOST",
		"s3://films?endpont=https://a.b":      `unknown parameter "endpont"`,
		"s3://films/../other":                 "object name",
		"https://films.s3.example.com/backup": "want an absolute path",
	} {
		err := objects.Check(url)
		if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %v, want %q", url, err, want)
		}
	}
}

// failing opens a bucket on a server of the test, which answers as handle does.
func failing(t *testing.T, patience time.Duration, handle http.HandlerFunc) objects.Store {
	t.Helper()
	server := httptest.NewServer(handle)
	t.Cleanup(server.Close)
	file := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(file, []byte("[default]\naws_access_key_id = test\naws_secret_access_key = secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := objects.Open(objects.Config{URL: "s3://films/at?endpoint=" + server.URL, CredentialsFile: file, Patience: patience})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestBusyServerIsAskedAgain(t *testing.T) {
	var asked atomic.Int32
	var got []byte
	s := failing(t, time.Minute, func(w http.ResponseWriter, r *http.Request) {
		if asked.Add(1) < 5 {
			w.WriteHeader(http.StatusServiceUnavailable)
			fmt.Fprint(w, `<Error><Code>SlowDown</Code><Message>Reduce your request rate.</Message></Error>`)
			return
		}
		got, _ = io.ReadAll(r.Body)
	})
	if err := s.Put(t.Context(), "x", strings.NewReader("whole"), 5, nil); err != nil || string(got) != "whole" {
		t.Errorf("%q, %v", got, err)
	}
}

func TestCredentialsFileWithoutAKeyIsRejected(t *testing.T) {
	file := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(file, []byte("[default]\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := objects.Open(objects.Config{URL: "s3://films?endpoint=http://127.0.0.1:1", CredentialsFile: file})
	if fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), "(no access key)") {
		t.Error(err)
	}
}

func TestLargeBodyThatCannotBeReadIsNotStored(t *testing.T) {
	s := failing(t, time.Minute, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>")
	})
	const size = 65 << 20 // more than one part
	if err := s.Put(t.Context(), "x", strings.NewReader("short"), size, nil); fault.KindOf(err) != fault.Corrupt || !strings.HasSuffix(err.Error(), "x ends after 5 of 68157440 bytes") {
		t.Error(err)
	}
	if err := s.Put(t.Context(), "x", unreadable{}, size, nil); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the reason is lost: %v", err)
	}
}

// unreadable is a body on a disk that is away.
type unreadable struct{}

func (unreadable) ReadAt([]byte, int64) (int, error) {
	return 0, fault.New("test", fault.Unavailable, "no disk")
}

func TestPatienceEnds(t *testing.T) {
	s := failing(t, time.Millisecond, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	if err := s.Put(t.Context(), "x", strings.NewReader("x"), 1, nil); fault.KindOf(err) != fault.Unavailable {
		t.Error(err)
	}
}

func TestBrokenDownloadGoesOn(t *testing.T) {
	data := bytes.Repeat([]byte("0123456789"), 100_000)
	var requests atomic.Int32
	s := failing(t, time.Minute, func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		w.Header().Set("ETag", `"one"`)
		w.Header().Set("Last-Modified", time.Unix(1e9, 0).UTC().Format(http.TimeFormat))
		http.ServeContent(&cut{ResponseWriter: w, left: 300_000}, r, "", time.Unix(1e9, 0), bytes.NewReader(data))
	})
	if got, err := objects.ReadAll(t.Context(), s, "x", 1<<20); err != nil || !bytes.Equal(got, data) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	if n := requests.Load(); n != 4 {
		t.Errorf("%d requests, want 4", n)
	}
}

// cut breaks the connection after some bytes.
type cut struct {
	http.ResponseWriter
	left int
}

func (c *cut) Write(p []byte) (int, error) {
	if c.left -= len(p); c.left <= 0 {
		_, _ = c.ResponseWriter.Write(p[:len(p)+c.left])
		_ = http.NewResponseController(c.ResponseWriter).Flush()
		panic(http.ErrAbortHandler)
	}
	return c.ResponseWriter.Write(p)
}

func TestListThatStallsGoesOn(t *testing.T) {
	var requests atomic.Int32
	ended := make(chan struct{})
	s := failing(t, time.Minute, func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, "<ListBucketResult>")
		if requests.Add(1) == 1 {
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done()
			close(ended)
			return
		}
		fmt.Fprint(w, "<Contents><Key>at/film</Key><Size>1</Size></Contents></ListBucketResult>")
	})
	objects.SetStall(s, 50*time.Millisecond)
	n := 0
	for _, err := range s.List(t.Context(), "", "") {
		if n++; err != nil {
			t.Fatal(err)
		}
	}
	if n != 1 {
		t.Errorf("%d objects", n)
	}
	<-ended
}

func TestListLeavesOutWhatPutCannotStore(t *testing.T) {
	s := failing(t, time.Minute, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "<ListBucketResult>")
		for _, key := range []string{"a", "at/", "at/..", "at/a film", "at/film", "at/g/", "z"} {
			fmt.Fprintf(w, "<Contents><Key>%s</Key><Size>1</Size></Contents>", key)
		}
		fmt.Fprint(w, "</ListBucketResult>")
	})
	var names []string
	for o, err := range s.List(t.Context(), "", "") {
		if err != nil {
			t.Fatal(err)
		}
		names = append(names, o.Name)
	}
	if fmt.Sprint(names) != "[film]" {
		t.Errorf("%q", names)
	}
}
