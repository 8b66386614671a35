package objects_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/storage/objects/objectstest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func open(t *testing.T, cfg objects.Config) objects.Store {
	t.Helper()
	s, err := objects.Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func config(f *s3test.Fake) objects.Config {
	return objects.Config{URL: f.URL, CredentialsFile: f.Credentials}
}

func TestBucketWithObjectLock(t *testing.T) {
	objectstest.Run(t, func(t *testing.T) objects.Store {
		return open(t, config(s3test.NewFake(t, s3test.Settings{Lock: true})))
	})
}

func TestRealBucketWithObjectLock(t *testing.T) {
	server := s3test.Start(t)
	locked := func(t *testing.T) objects.Store {
		return open(t, objects.Config{URL: server.VersionedBucket(t, true), CredentialsFile: server.Credentials})
	}
	objectstest.Run(t, locked)
	objectstest.RunLarge(t, locked)
}

type zeros struct{}

func (zeros) ReadAt(p []byte, _ int64) (int, error) {
	clear(p)
	return len(p), nil
}

// A lifecycle rule can abort an upload. The object that it was to replace must not pass for the new one.
func TestPartsHaveAChecksumAndALostUploadIsAnError(t *testing.T) {
	tier.Slow(t)
	const size = 64<<20 + 1
	var summed atomic.Int32
	s := failing(t, time.Minute, func(w http.ResponseWriter, r *http.Request) {
		switch _, _ = io.Copy(io.Discard, r.Body); {
		case r.URL.Query().Has("uploads"):
			fmt.Fprint(w, "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>")
		case r.Method == http.MethodPut && r.Header.Get("Content-Md5") != "":
			summed.Add(1)
		case r.Method == http.MethodHead:
			w.Header().Set("Content-Length", fmt.Sprint(size))
			w.Header().Set("Last-Modified", time.Unix(1e9, 0).UTC().Format(http.TimeFormat))
		default:
			s3test.Refuse(w, http.StatusNotFound, "NoSuchUpload")
		}
	})
	if err := s.Put(t.Context(), "x", zeros{}, size, nil); err == nil || summed.Load() != 2 {
		t.Errorf("%d of 2 parts with a checksum, error %v", summed.Load(), err)
	}
}

func TestRefusedDeletionIsNotRetriedAndSparesNoOtherObject(t *testing.T) {
	var requests atomic.Int32
	bucket := s3test.NewFake(t, s3test.Settings{Retains: func(key string) bool { return key == "prefix/kept" },
		Intercept: func(http.ResponseWriter, *http.Request) bool { requests.Add(1); return false }})
	s := open(t, config(bucket))
	objectstest.Put(t, s, "kept", nil)
	objectstest.Put(t, s, "last", nil)
	many := []string{"kept"}
	for i := range 1000 {
		many = append(many, fmt.Sprint(i))
	}
	for batches, names := range map[int32][]string{1: {"kept"}, 2: append(many, "last")} {
		requests.Store(0)
		err := s.Delete(t.Context(), names...)
		if fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "kept") || requests.Load() != batches {
			t.Errorf("%d requests, want %d: %v", requests.Load(), batches, err)
		}
		if err := objects.Trouble(s); err != nil {
			t.Errorf("the bucket counts as failing: %v", err)
		}
	}
	if got := fmt.Sprint(bucket.Stored()); got != "[prefix/kept]" {
		t.Errorf("left: %s", got)
	}
}

// denies refuses the requests that have one of some parameters.
func denies(parameters ...string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		for _, p := range parameters {
			if r.URL.Query().Has(p) {
				s3test.Refuse(w, http.StatusForbidden, "AccessDenied")
				return true
			}
		}
		return false
	}
}

func TestLogWarnsAboutLifecycleRules(t *testing.T) {
	const old = "<NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays></NoncurrentVersionExpiration>"
	const missing = "no lifecycle rule expires old ones"
	versions := func(status, rule string) s3test.Settings {
		return s3test.Settings{Versions: true, Lifecycle: "<Rule><ID>r</ID><Status>" + status + "</Status>" + rule + "</Rule>"}
	}
	for name, c := range map[string]struct {
		bucket s3test.Settings
		want   string
	}{
		"no versions":          {s3test.Settings{}, ""},
		"no rule":              {s3test.Settings{Versions: true}, missing},
		"the whole bucket":     {versions("Enabled", "<Filter/>"+old), ""},
		"our prefix":           {versions("Enabled", "<Filter><Prefix>prefix/</Prefix></Filter><Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"+old), ""},
		"another prefix":       {versions("Enabled", "<Prefix>logs/</Prefix><Expiration><Days>1</Days></Expiration>"+old), missing},
		"a part of ours":       {versions("Enabled", "<Filter><Prefix>prefix/blocks/</Prefix></Filter>"+old), missing},
		"disabled":             {versions("Disabled", old), missing},
		"tagged objects":       {versions("Enabled", "<Filter><Tag><Key>k</Key><Value>v</Value></Tag></Filter>"+old), missing},
		"large objects":        {versions("Enabled", "<Filter><ObjectSizeGreaterThan>9</ObjectSizeGreaterThan></Filter>"+old), missing},
		"keeps the newest":     {versions("Enabled", strings.Replace(old, "<NoncurrentDays>", "<NewerNoncurrentVersions>1</NewerNoncurrentVersions><NoncurrentDays>", 1)), missing},
		"expires live objects": {versions("Enabled", "<Expiration><Days>90</Days></Expiration>"+old), "still in use"},
		"may not ask":          {s3test.Settings{Intercept: denies("versioning", "lifecycle")}, ""},
		"sees only a version":  {s3test.Settings{Versions: true, Intercept: denies("versioning", "lifecycle")}, "cannot be read (AccessDenied)"},
	} {
		t.Run(name, func(t *testing.T) {
			core, logs := observer.New(zap.WarnLevel)
			cfg := config(s3test.NewFake(t, c.bucket))
			cfg.Log = zap.New(core)
			objectstest.Put(t, open(t, cfg), "owner", nil)
			objects.LogWarnings(t.Context(), cfg)
			got := ""
			for _, line := range logs.All() {
				got += fmt.Sprint(line.ContextMap())
			}
			if logs.Len() != min(len(c.want), 1) || !strings.Contains(got, c.want) || c.want == missing && !strings.Contains(got, `"Prefix":"prefix/"`) {
				t.Errorf("logged %q, want %q", got, c.want)
			}
		})
	}
}

func TestProbeLeavesNothing(t *testing.T) {
	for says, settings := range map[string]s3test.Settings{"credentials": {}, "with versions": {Versions: true}, "Object Lock for 30 days": {Lock: true}} {
		bucket := s3test.NewFake(t, settings)
		objectstest.Put(t, open(t, config(bucket)), "owner", []byte("{}"))
		r, err := objects.Probe(t.Context(), config(bucket), time.Minute)
		if left := fmt.Sprint(bucket.Stored()); err != nil || r.Refused != nil || !strings.HasSuffix(r.Says, says) || left != "[prefix/owner]" {
			t.Errorf("%s: %+v, %v; left %s", says, r, err, left)
		}
	}
}

func TestProbeLeavesNothingOnARealServer(t *testing.T) {
	server := s3test.Start(t)
	for says, url := range map[string]string{"credentials": server.Bucket(t), "with versions": server.VersionedBucket(t, false), "Object Lock for 1 day": server.VersionedBucket(t, true)} {
		r, err := objects.Probe(t.Context(), objects.Config{URL: url, CredentialsFile: server.Credentials}, time.Minute)
		if left := server.Versions(t, url); err != nil || r.Refused != nil || !strings.HasSuffix(r.Says, says) || len(left) > 0 {
			t.Errorf("%s: %+v, %v; left %q", says, r, err, left)
		}
	}
}
