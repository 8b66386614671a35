package objects_test

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/storage/objects/objectstest"
	"github.com/streamgate/streamgate/test/harness/s3test"
)

func TestBucketAtItsQuotaIsFullAndStillReadable(t *testing.T) {
	for name, answer := range map[string]struct {
		status        int
		code, message string
	}{
		"Ceph":      {http.StatusForbidden, "QuotaExceeded", ""},
		"MinIO":     {http.StatusBadRequest, "XMinioAdminBucketQuotaExceeded", "Bucket quota exceeded"},
		"Backblaze": {http.StatusForbidden, "AccessDenied", "Cannot upload files, storage cap exceeded."},
	} {
		t.Run(name, func(t *testing.T) {
			var refused atomic.Int32
			s := open(t, config(s3test.NewFake(t, s3test.Settings{Intercept: func(w http.ResponseWriter, r *http.Request) bool {
				if !strings.HasSuffix(r.URL.Path, "/second") {
					return false
				}
				refused.Add(1)
				w.WriteHeader(answer.status)
				fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s</Message></Error>", answer.code, answer.message)
				return true
			}})))
			objectstest.Put(t, s, "first", []byte("1"))
			err := s.Put(t.Context(), "second", strings.NewReader("2"), 1, nil)
			if says := fault.Public(err); refused.Load() != 1 || fault.KindOf(err) != fault.Unavailable || !strings.Contains(says, "is full") || strings.Contains(says, "fake") {
				t.Errorf("after %d requests, creators read %q: %v", refused.Load(), says, err)
			}
			if got, err := objects.ReadAll(t.Context(), s, "first", 1); err != nil || string(got) != "1" {
				t.Errorf("read %q: %v", got, err)
			}
			if err := objects.Trouble(s); !errors.Is(err, objects.ErrFull) {
				t.Errorf("trouble after a read: %v, want a full bucket", err)
			}
		})
	}
}
