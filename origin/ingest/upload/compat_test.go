package upload_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/ingest/upload"
)

func TestFieldsOfALaterReleaseSurviveARewrite(t *testing.T) {
	cfg := upload.Config{Dir: t.TempDir()}
	s := start(t, cfg, &events{})
	path := s.create(3)
	name := filepath.Join(s.dir, filepath.Base(path)+".json")
	edit := func(name, was, now string) {
		t.Helper()
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(strings.Replace(string(raw), was, now, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	edit(name, "{", `{"later":"x",`)
	future := filepath.Join(s.dir, filepath.Base(s.create(3))+".json")
	edit(future, "{", `{"format":2,`)
	s = start(t, cfg, &events{})
	if res := s.do("PATCH", path, "abc", "Upload-Offset", "0"); res.StatusCode != 204 {
		t.Fatal(res.Status)
	}
	raw, err := os.ReadFile(name)
	if err != nil || !strings.Contains(string(raw), `"later":"x"`) || !strings.Contains(string(raw), `"handed":true`) {
		t.Errorf("%s, %v", raw, err)
	}
	if res := s.do("HEAD", "/v1/uploads/"+strings.TrimSuffix(filepath.Base(future), ".json"), ""); res.StatusCode != 404 {
		t.Errorf("upload record of an unknown format: %s", res.Status)
	}
	for _, left := range []string{future, strings.TrimSuffix(future, ".json")} {
		if _, err := os.Stat(left); err != nil {
			t.Error(err)
		}
	}
}
