package s3test

import (
	"bytes"
	"crypto/md5"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// Settings are those of a Fake's bucket.
type Settings struct {
	Versions bool
	// Lock is Amazon's Object Lock with a default retention. It implies Versions, requires Content-MD5, and protects each
	// version, but not an object's name.
	Lock      bool
	Lifecycle string // the <Rule> elements
	// Retains reports whether an object can be neither replaced nor deleted, as under a retention policy without versions.
	Retains func(key string) bool
	// Intercept may answer a request instead of the bucket, and reports whether it did.
	Intercept func(http.ResponseWriter, *http.Request) bool
}

// Fake is an S3 server on loopback with one bucket in memory. It checks no signatures, and its ETags are not hashes.
type Fake struct {
	URL         string // of the bucket with the prefix "prefix", for objects.Config
	Credentials string // file with an access key
	settings    Settings

	mu      sync.Mutex           // guards the fields below
	objects map[string][]version // the newest last
	uploads map[string]*version
	serial  int
}

type version struct {
	id     string
	data   []byte
	marker bool
	stored time.Time
}

// NewFake starts a Fake, which stops at the end of the test.
func NewFake(t testing.TB, s Settings) *Fake {
	t.Helper()
	s.Versions = s.Versions || s.Lock
	f := &Fake{Credentials: writeCredentials(t), settings: s, objects: map[string][]version{}, uploads: map[string]*version{}}
	server := httptest.NewServer(http.HandlerFunc(f.serve))
	t.Cleanup(server.Close)
	f.URL = "s3://fake/prefix?endpoint=" + server.URL
	return f
}

// Stored returns a key for each version, delete marker and unfinished upload.
func (f *Fake) Stored() (keys []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for key, versions := range f.objects {
		keys = append(keys, slices.Repeat([]string{key}, len(versions))...)
	}
	return append(keys, slices.Collect(maps.Keys(f.uploads))...)
}

// Refuse answers with an S3 error.
func Refuse(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	fmt.Fprintf(w, "<Error><Code>%s</Code><Message>refused by the test</Message></Error>", code)
}

func (f *Fake) serve(w http.ResponseWriter, r *http.Request) {
	if f.settings.Intercept != nil && f.settings.Intercept(w, r) {
		return
	}
	body, err := io.ReadAll(r.Body)
	sum, claimed := md5.Sum(body), r.Header.Get("Content-Md5")
	switch {
	case err != nil, claimed != "" && claimed != base64.StdEncoding.EncodeToString(sum[:]):
		Refuse(w, http.StatusBadRequest, "BadDigest")
		return
	case claimed == "" && (r.URL.Query().Has("delete") || f.settings.Lock && r.Method == http.MethodPut):
		Refuse(w, http.StatusBadRequest, "InvalidRequest")
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	switch key := strings.TrimPrefix(r.URL.Path, "/fake/"); {
	case key == "":
		f.serveBucket(w, r, body)
	case r.URL.Query().Has("uploads"), r.URL.Query().Has("uploadId"):
		f.serveUpload(w, r, key, body)
	default:
		f.serveObject(w, r, key, body)
	}
}

func (f *Fake) serveBucket(w http.ResponseWriter, r *http.Request, body []byte) {
	switch q, s := r.URL.Query(), f.settings; {
	case q.Has("versioning") && s.Versions:
		fmt.Fprint(w, "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>")
	case q.Has("versioning"):
		fmt.Fprint(w, "<VersioningConfiguration/>")
	case q.Has("lifecycle") && s.Lifecycle != "":
		fmt.Fprintf(w, "<LifecycleConfiguration>%s</LifecycleConfiguration>", s.Lifecycle)
	case q.Has("lifecycle"):
		Refuse(w, http.StatusNotFound, "NoSuchLifecycleConfiguration")
	case q.Has("object-lock") && s.Lock:
		fmt.Fprint(w, "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>"+
			"<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>")
	case q.Has("object-lock"):
		Refuse(w, http.StatusNotFound, "ObjectLockConfigurationNotFoundError")
	case q.Has("delete"):
		var batch struct {
			Keys []string `xml:"Object>Key"`
		}
		_ = xml.Unmarshal(body, &batch) // its checksum was right
		fmt.Fprint(w, "<DeleteResult>")
		for _, key := range batch.Keys {
			if !f.change(key, version{marker: true}) {
				fmt.Fprintf(w, "<Error><Key>%s</Key><Code>ObjectLocked</Code><Message>retained</Message></Error>", key)
			}
		}
		fmt.Fprint(w, "</DeleteResult>")
	case q.Has("versions"):
		fmt.Fprint(w, "<ListVersionsResult>")
		for key, versions := range f.objects {
			for _, v := range slices.Backward(versions) {
				if strings.HasPrefix(key, q.Get("prefix")) {
					fmt.Fprintf(w, "<%s><Key>%s</Key><VersionId>%s</VersionId></%[1]s>", map[bool]string{false: "Version", true: "DeleteMarker"}[v.marker], key, v.id)
				}
			}
		}
		fmt.Fprint(w, "</ListVersionsResult>")
	default:
		fmt.Fprint(w, "<ListBucketResult>")
		for _, key := range slices.Sorted(maps.Keys(f.objects)) {
			if v, ok := f.current(key); ok && strings.HasPrefix(key, q.Get("prefix")) && key > q.Get("start-after") {
				fmt.Fprintf(w, "<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified></Contents>", key, len(v.data), v.stored.Format(time.RFC3339))
			}
		}
		fmt.Fprint(w, "</ListBucketResult>")
	}
}

func (f *Fake) serveObject(w http.ResponseWriter, r *http.Request, key string, body []byte) {
	switch id := r.URL.Query().Get("versionId"); {
	case r.Method == http.MethodDelete && id != "":
		at := slices.IndexFunc(f.objects[key], func(v version) bool { return v.id == id })
		if at < 0 || f.settings.Lock && !f.objects[key][at].marker {
			Refuse(w, http.StatusForbidden, "AccessDenied")
			return
		}
		f.objects[key] = slices.Delete(f.objects[key], at, at+1)
		w.WriteHeader(http.StatusNoContent)
	case r.Method == http.MethodDelete, r.Method == http.MethodPut:
		if !f.change(key, version{data: body, marker: r.Method == http.MethodDelete}) {
			Refuse(w, http.StatusConflict, "ObjectLocked")
		} else if r.Method == http.MethodDelete {
			w.WriteHeader(http.StatusNoContent)
		}
	default:
		v, ok := f.current(key)
		if !ok {
			Refuse(w, http.StatusNotFound, "NoSuchKey")
			return
		}
		if f.settings.Versions {
			w.Header().Set("X-Amz-Version-Id", v.id)
		}
		w.Header().Set("ETag", strconv.Quote(v.id))
		http.ServeContent(w, r, "", v.stored, bytes.NewReader(v.data))
	}
}

// serveUpload accepts one multipart upload for each key, with its parts in order.
func (f *Fake) serveUpload(w http.ResponseWriter, r *http.Request, key string, body []byte) {
	switch upload := f.uploads[key]; {
	case r.URL.Query().Has("uploads"):
		f.uploads[key] = &version{}
		fmt.Fprint(w, "<InitiateMultipartUploadResult><UploadId>upload</UploadId></InitiateMultipartUploadResult>")
	case upload == nil:
		Refuse(w, http.StatusNotFound, "NoSuchUpload")
	case r.Method == http.MethodPut:
		upload.data = append(upload.data, body...)
	case r.Method == http.MethodDelete:
		delete(f.uploads, key)
		w.WriteHeader(http.StatusNoContent)
	case f.change(key, *upload):
		delete(f.uploads, key)
		fmt.Fprint(w, "<CompleteMultipartUploadResult><Bucket>fake</Bucket></CompleteMultipartUploadResult>")
	default:
		Refuse(w, http.StatusConflict, "ObjectLocked")
	}
}

func (f *Fake) current(key string) (version, bool) {
	all := f.objects[key]
	if len(all) == 0 {
		return version{}, false
	}
	return all[len(all)-1], !all[len(all)-1].marker
}

// change stores or deletes an object, unless it is retained.
func (f *Fake) change(key string, v version) bool {
	if _, exists := f.current(key); exists && f.settings.Retains != nil && f.settings.Retains(key) {
		return false
	}
	f.serial++
	v.id, v.stored = fmt.Sprint("v", f.serial), time.Now().UTC()
	switch {
	case f.settings.Versions:
		f.objects[key] = append(f.objects[key], v)
	case v.marker:
		delete(f.objects, key)
	default:
		f.objects[key] = []version{v}
	}
	return true
}
