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

func TestCancelledUploadStopsAndSaysSo(t *testing.T) {
	file := saved(t, "film.mp4", "bytes")
	for refused, want := range map[string]string{
		http.MethodPatch: "film.mp4: the upload was cancelled: run the same command again to start over\n",
		http.MethodHead:  "film.mp4: the upload was cancelled or replaced, or has expired: run the same command again to start over\n",
	} {
		created := 0
		code, _, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.Method == http.MethodPost:
				created++
				w.Header().Set("Location", "/v1/uploads/a")
			case r.Method == http.MethodPatch:
				w.Header().Set("Content-Type", "application/problem+json")
				w.WriteHeader(http.StatusGone)
				_, _ = io.WriteString(w, `{"status":410,"detail":"the upload was cancelled"}`)
			case r.Method == refused:
				w.WriteHeader(http.StatusNotFound)
			default:
				w.Header().Set("Upload-Offset", "2")
			}
		}, "video", "upload", file, "--no-check")
		if code != ExitFailed || created != 1 || !strings.Contains(errs, want) || strings.Contains(errs, "retrying") {
			t.Errorf("%s refused: exit %d, %d uploads: %s", refused, code, created, errs)
		}
	}
}
