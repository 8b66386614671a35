package cli

import (
	"io"
	"net/http"
	"path"
	"strings"
	"testing"
)

func TestCancelUploadDeletesTheUnfinishedUploadOfAVideoOrItsReplacement(t *testing.T) {
	videos := map[string]string{
		"new":      `{"state":"uploading","upload":"u1"}`,
		"replaced": `{"state":"published","upload":"u0","replacement":"new"}`,
		"done":     `{"state":"published","upload":"u0"}`,
	}
	for video, want := range map[string]string{"new": "/v1/uploads/u1 1.0.0", "replaced": "/v1/uploads/u1 1.0.0", "done": ""} {
		var deleted string
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodDelete {
				deleted = r.URL.Path + " " + r.Header.Get("Tus-Resumable")
				w.WriteHeader(http.StatusNoContent)
				return
			}
			_, _ = io.WriteString(w, videos[path.Base(r.URL.Path)])
		}, "video", "cancel-upload", video, "--json")
		ok := code == ExitDone && strings.Contains(out, `"u1"`)
		if want == "" {
			ok = code == ExitFailed && strings.Contains(errs, "no unfinished upload")
		}
		if !ok || deleted != want {
			t.Errorf("%s: exit %d, deleted %q: %s%s", video, code, deleted, out, errs)
		}
	}
}
