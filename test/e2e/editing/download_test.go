package editing

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// send makes a request to the origin with the headers of a caller, and returns the answer with its body.
func (s *studio) send(method, path string, header http.Header, in any) (*http.Response, []byte) {
	s.t.Helper()
	var body io.Reader
	if in != nil {
		raw, err := json.Marshal(in)
		s.must(err)
		body = bytes.NewReader(raw)
	}
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.Origin+path, body)
	s.must(err)
	req.Header = header.Clone()
	req.Header.Set("Content-Type", "application/json")
	resp, err := s.HTTP().Do(req)
	s.must(err)
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	s.must(err)
	return resp, answer
}

// member signs a new member in, and returns their headers.
func (s *studio) member(role account.Role) http.Header {
	s.t.Helper()
	var invitation, challenge struct{ URL, Message string }
	s.call(http.MethodPost, "/v1/invitations", map[string]any{"role": role, "name": "The " + role}, &invitation)
	_, code, _ := strings.Cut(invitation.URL, "#invitation=")
	wallet, err := viewer.NewWallet(string(role))
	s.must(err)
	_, answer := s.send(http.MethodPost, "/v1/login/nonce", http.Header{}, map[string]any{"address": wallet.Address, "chain_id": 1})
	s.must(json.Unmarshal(answer, &challenge))
	signature, err := wallet.Sign(challenge.Message)
	s.must(err)
	resp, answer := s.send(http.MethodPost, "/v1/login/verify", http.Header{},
		map[string]any{"message": challenge.Message, "signature": signature, "invitation": code})
	cookie, _, _ := strings.Cut(resp.Header.Get("Set-Cookie"), ";")
	if cookie == "" {
		s.t.Fatalf("%s is not signed in: %s", role, answer)
	}
	return http.Header{"Cookie": {cookie}}
}

func (s *studio) key(key map[string]any) http.Header {
	s.t.Helper()
	var made struct{ Secret string }
	s.call(http.MethodPost, "/v1/keys", key, &made)
	return http.Header{"Authorization": {"Bearer " + made.Secret}}
}

func TestOnlyOwnersAndTheAdminTokenDownloadAndEachDownloadIsAudited(t *testing.T) {
	s := start(t)
	id := s.publish(short.Make(t, "film.mp4"), model.PublicGate)
	s.video("set", id, "--title", `AC/DC: "Über" live`)
	path := "/v1/videos/" + id + "/file"
	owner := s.member(account.Owner)
	fromOtherSite := owner.Clone()
	fromOtherSite.Set("Sec-Fetch-Site", "cross-site")
	for who, header := range map[string]http.Header{
		"an editor":             s.member(account.Editor),
		"an operator":           s.member(account.Operator),
		"a key with all scopes": s.key(map[string]any{"name": "all", "scopes": account.Scopes(), "site": "https://club.example"}),
		"another site's page in the owner's browser": fromOtherSite,
	} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			if resp, body := s.send(method, path, header, nil); resp.StatusCode != http.StatusForbidden {
				t.Errorf("%s as %s: %s %.200q", method, who, resp.Status, body)
			}
		}
	}

	file := s.download(id)
	short.Check(t, file, 0, 300)
	whole, err := os.ReadFile(file)
	s.must(err)
	resp, body := s.send(http.MethodGet, path, owner, nil)
	name := resp.Header.Get("Content-Disposition")
	if !bytes.Equal(body, whole) || name != `attachment; filename*=utf-8''AC%20DC%20%C3%9Cber%20live.mp4` {
		t.Errorf("the owner got %s, %d of %d bytes, %s", resp.Status, len(body), len(whole), name)
	}
	s.crash()
	owner.Set("Range", fmt.Sprintf("bytes=%d-", len(whole)/2))
	owner.Set("If-Range", resp.Header.Get("ETag"))
	if resp, rest := s.send(http.MethodGet, path, owner, nil); !bytes.Equal(rest, whole[len(whole)/2:]) {
		t.Errorf("after a restart, a download resumes with %s and %d bytes", resp.Status, len(rest))
	}

	var audit struct {
		Lines []struct{ Actor, Name, Outcome string }
	}
	s.call(http.MethodGet, "/v1/audit?action=video.download&video="+id, nil, &audit)
	if l := audit.Lines; len(l) != 3 || l[0].Name != "The owner" || l[0].Outcome != "done" || l[2].Actor != "admin" {
		t.Errorf("audit log: %+v", l)
	}
	if left := s.clearFiles(); len(left) > 0 {
		t.Errorf("on the disk: %v", left)
	}
}
