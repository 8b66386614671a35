package server_test

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func allowList(wallets int) json.RawMessage {
	list := make([]model.Wallet, wallets)
	for i := range list {
		list[i] = model.Wallet{0xab, byte(i >> 8), byte(i)}
	}
	raw, _ := json.Marshal(map[string]any{"allow": list})
	return raw
}

func TestSharedFactsFollowEachChangeAndNameNoWallet(t *testing.T) {
	const title = `"rule":null`
	h := start(t)
	c := h.client("h2")
	for _, upcoming := range []*model.Upcoming{premiere(), nil} {
		for _, wallets := range []int{500, 500, 499} {
			h.changeVideo(func(v *model.PublicVideo) { v.Title, v.Gate, v.Upcoming = title, allowList(wallets), upcoming })
			for _, encoding := range []string{"gzip", "identity"} {
				asked := time.Now()
				got := h.do(c, "GET", "/v1/videos/v1", "", "Accept-Encoding", encoding)
				var body io.Reader = strings.NewReader(got.body)
				if encoding == "gzip" {
					if len(got.body) > 1500 {
						t.Errorf("%d compressed bytes do not fit into a packet", len(got.body))
					}
					unzipped, err := gzip.NewReader(body)
					if err != nil {
						t.Fatal(err)
					}
					body = unzipped
				}
				var facts struct {
					Title string
					Now   time.Time
					Gate  struct {
						Rule struct{ Allow []model.Wallet }
					}
				}
				text, err := io.ReadAll(body) // checks the trailer of gzip
				if err != nil || json.Unmarshal(text, &facts) != nil {
					t.Fatalf("%v: %s", err, text)
				}
				if facts.Title != title || len(facts.Gate.Rule.Allow) != wallets || strings.Contains(string(text), "0xab") {
					t.Errorf("%s, %d wallets: %s", encoding, wallets, text)
				}
				if upcoming != nil && facts.Now.Before(asked) {
					t.Errorf("the time of an announcement is cached: %v, asked at %v", facts.Now, asked)
				}
			}
		}
	}
}
