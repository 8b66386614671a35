package server_test

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

var namedPass = model.Address{0xcc}

// contracts is a watcher that knows namedPass, whose name is markup, and sales of it. It answers while it is unlocked.
type contracts struct{ sync.Mutex }

func (c *contracts) Describe(_ context.Context, _ json.RawMessage, _ model.Wallet, _ []model.BlockRef, sales []model.SaleRef) (d model.RefusalDetails, err error) {
	c.Lock()
	defer c.Unlock()
	d.Rules = []model.Requirement{{Contract: namedPass, Name: `"><script>Pass`}}
	for _, s := range sales {
		if s == unreadableSale {
			return d, errors.New("the provider does not answer")
		}
		d.Sales = append(d.Sales, model.Sale{SaleRef: s, Pass: namedPass, Price: "26", Supply: 5, Sold: 1, Open: true, Balance: "26"})
	}
	return d, nil
}

func TestPagesAndLinkPreviewsNameThePass(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	h.changeVideo(func(v *model.PublicVideo) {
		v.Gate = json.RawMessage(`{"erc721":{"chain":1,"contract":"` + namedPass.String() + `"}}`)
		v.Offer = &model.Offer{URL: "https://yard.example/courses", Sales: []model.SaleRef{dearPasses}}
	})
	want := func(got response, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(got.body, part) {
				t.Errorf("%s is not in %s", part, got.body)
			}
		}
	}

	h.contracts.Lock() // browsers do not wait for the chain
	want(h.do(c, "GET", "/v1/videos/v1", ""), `"summary":"For pass holders"`, `"pending":true`, `"host":"yard.example"`)
	want(h.do(c, "GET", "/watch/v1", "", "Sec-Fetch-Dest", "document"), "<title>")
	h.contracts.Unlock()

	var facts response
	h.await(func() bool {
		facts = h.do(c, "GET", "/v1/videos/v1?wait=names", "")
		return !strings.Contains(facts.body, "pending")
	})
	want(facts, `"price_wei":"26","supply":5,"sold":1,"ended":false,"open":true}`)
	var out struct {
		Gate struct {
			Summary string
			Needs   struct{ Kind, Name string }
		}
	}
	if err := json.Unmarshal([]byte(facts.body), &out); err != nil || out.Gate.Summary != `For holders of the "><script>Pass` || out.Gate.Needs.Name != `"><script>Pass` {
		t.Errorf("%v: %s", err, facts.body)
	}

	const escaped = "&#34;&gt;&lt;script&gt;Pass"
	for language, sentence := range map[string]string{"nl": "For holders of the " + escaped, "de-CH,en;q=0.5": "Für Inhaber von „" + escaped + "“"} {
		page := h.do(c, "GET", "/watch/v1", "", "Accept-Language", language)
		want(page, `og:description" content="`+sentence+`">`, `name="description" content="`+sentence+`">`)
		if vary := strings.Join(page.header.Values("Vary"), ","); !strings.Contains(vary, "Accept-Language") || strings.Contains(page.body, "<script>Pass") {
			t.Errorf("Vary: %s\n%s", vary, page.body)
		}
	}
	want(h.do(c, "GET", "/oembed?url=https%3A%2F%2Fedge.example%2Fwatch%2Fv1", "", "Accept-Language", "es"), `"description":"Para quienes tengan «`)
}
