package client

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// uploadBelowPath uploads to an origin below /video, whose proxy answers PATCH with a status.
func uploadBelowPath(t *testing.T, status int) error {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("POST /video/v1/uploads", func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Location", "/v1/uploads/u1") })
	mux.HandleFunc("HEAD /video/v1/uploads/u1", func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Upload-Offset", "0") })
	mux.HandleFunc("PATCH /video/v1/uploads/u1", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer token" {
			t.Error("the token is missing")
		}
		w.WriteHeader(status)
	})
	s := httptest.NewTLSServer(mux)
	defer s.Close()
	file := filepath.Join(t.TempDir(), "film.mp4")
	if err := os.WriteFile(file, []byte("film"), 0o600); err != nil {
		t.Fatal(err)
	}
	c := &Client{base: s.URL + "/video", token: "token", http: s.Client()}
	_, err := c.Upload(t.Context(), file, nil, nil)
	return err
}

func TestUploadStaysBelowThePathOfAProxy(t *testing.T) {
	if err := uploadBelowPath(t, http.StatusNoContent); err != nil {
		t.Error(err)
	}
}

func TestLimitOfAProxyIsNamed(t *testing.T) {
	err := uploadBelowPath(t, http.StatusRequestEntityTooLarge)
	if err == nil || !strings.Contains(err.Error(), "a proxy") || !strings.Contains(err.Error(), "32 MiB") {
		t.Errorf("got %v", err)
	}
}
