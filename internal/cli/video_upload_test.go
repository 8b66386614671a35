package cli

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// An origin without the check gets the file unchecked. While a proxy answers for an origin
// that is down, the upload is retried.
func TestUploadToAnOriginWithoutCheck(t *testing.T) {
	tier.Slow(t)
	file := filepath.Join(t.TempDir(), "film.mp4")
	if err := os.WriteFile(file, []byte("bytes"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, status := range []int{404, 405, 501, 503} {
		got, away := 0, true
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			switch {
			case strings.HasSuffix(r.URL.Path, ":check"):
				w.WriteHeader(status)
			case r.Method == http.MethodPost:
				w.Header().Set("Location", "/v1/uploads/a")
				w.Header().Set("StreamGate-Video", "v1")
				w.WriteHeader(http.StatusCreated)
			case away:
				away = false
				w.WriteHeader(http.StatusBadGateway)
				fmt.Fprint(w, "<html>502")
			case r.Method == http.MethodHead:
				w.Header().Set("Upload-Offset", fmt.Sprint(got))
			default:
				b, _ := io.ReadAll(r.Body)
				got += len(b)
				w.WriteHeader(http.StatusNoContent)
			}
		}, "video", "upload", file)
		if code != ExitDone || out != "v1\n" || got != 5 {
			t.Errorf("%d: exit %d, %q, %q, %d bytes", status, code, out, errs, got)
		}
	}
}

func TestUploadHelpListsAcceptedFiles(t *testing.T) {
	_, out, _ := call(t, func(http.ResponseWriter, *http.Request) { t.Error("the origin got a request") }, "video", "upload", "--help")
	for _, c := range container.All() {
		if !strings.Contains(out, c.Name) || !strings.Contains(out, "."+strings.Join(c.Endings, " .")+"\n") {
			t.Errorf("%s is not in %s", c.Name, out)
		}
	}
}

func TestUploadRejectsFoldersDevicesAndEmptyFiles(t *testing.T) {
	dir := t.TempDir()
	empty := filepath.Join(dir, "empty.mp4")
	if err := os.WriteFile(empty, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{dir: " is a folder: ", empty: " is empty: ", os.DevNull: " is not a regular file: "} {
		if code, _, errs := call(t, http.NotFound, "video", "upload", path); code != ExitFailed || !strings.Contains(errs, "streamgate: "+path+want) {
			t.Errorf("%s: exit code %d, %s", path, code, errs)
		}
	}
}

func TestDefaultTitleIsTheFileName(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "Private", "Ana")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	film := filepath.Join(dir, "Мой фильм №1.mp4")
	if err := os.WriteFile(film, []byte("bytes"), 0o600); err != nil {
		t.Fatal(err)
	}
	for want, args := range map[string][]string{
		"filename 0JzQvtC5INGE0LjQu9GM0Lwg4oSWMS5tcDQ=,title 0JzQvtC5INGE0LjQu9GM0Lwg4oSWMQ==": {"video", "upload", film},
		"filename 0JzQvtC5INGE0LjQu9GM0Lwg4oSWMS5tcDQ=,title Qi9D":                             {"video", "upload", film, "--title", "B/C"},
	} {
		var got string
		call(t, func(w http.ResponseWriter, r *http.Request) {
			got = r.Header.Get("Upload-Metadata")
			w.WriteHeader(http.StatusForbidden)
		}, args...)
		if got != want {
			t.Errorf("%q: sent %s", args, got)
		}
	}
}
