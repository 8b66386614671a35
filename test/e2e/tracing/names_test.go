package tracing

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestATraceDoesNotNameTheVictimOfAStolenLink(t *testing.T) {
	tier.Slow(t)
	t.Setenv("STREAMGATE_ORIGIN_SEGMENT_SECONDS", "1")
	t.Setenv("STREAMGATE_ORIGIN_MAX_HEIGHT", "240")
	s := &site{Cluster: harness.Demo(t, harness.TinyFilm(t)), t: t}
	ctx, thief, buyer := t.Context(), newWallet(t, "the thief"), newWallet(t, "the buyer")
	pass := s.Passes(t, "create", "Course")
	s.publish(50, fmt.Sprintf(`{"erc721":{"chain":%d,"contract":%q},"confirmations":{"%[1]d":0}}`, s.ChainID, pass))
	s.ready(s.id)

	claimAndSave := func(link string, w harness.Wallet) (path string) {
		noError(t, s.Claim(t, link, w.Address))
		file, err := s.Viewer().Save(ctx, s.AwaitSession(t, w, s.id), "240p")
		noError(t, err)
		return s.write("copy.mp4", file)
	}
	var order struct{ URL string }
	in := map[string]string{"order_id": "1042", "name": "Real Buyer", "email": "buyer@yard.example"}
	noError(t, s.Creator(t).Call(ctx, http.MethodPost, "/v1/passes/"+pass+"/claim_links", in, &order))
	thiefsCopy := claimAndSave(order.URL, thief)
	s.AwaitPasses(t, `\bheld\b`, "holders", pass)
	buyersCopy := claimAndSave(s.Passes(t, "replace", pass, "1042"), buyer)
	s.AwaitPasses(t, `(?i)`+buyer.Address+`.*\bheld\b`, "holders", pass)

	printed := strings.ToLower(s.VideoCommand(t, "trace", s.id, thiefsCopy))
	t.Log(printed)
	for _, want := range []string{thief.Address, "claimed order 1042 on", "you replaced the order's link on", "is now in " + buyer.Address} {
		if !strings.Contains(printed, strings.ToLower(want)) {
			t.Errorf("the thief's trace lacks %q", want)
		}
	}
	for _, wrong := range []string{"real buyer", "buyer@yard.example", "take-back"} {
		if strings.Contains(printed, wrong) {
			t.Errorf("the thief's trace has %q", wrong)
		}
	}

	var got struct{ Matches []customers.Identity }
	noError(t, s.CLI().JSON(ctx, &got, "video", "trace", s.id, buyersCopy, "--json"))
	if len(got.Matches) != 1 || got.Matches[0].Name != "Real Buyer" || !got.Matches[0].History[0].CanTakeBack {
		t.Errorf("the buyer's trace is %+v", got)
	}

	var labels struct{ Names map[string]string }
	wallets := map[string][]string{"wallets": {thief.Address, buyer.Address}}
	noError(t, s.Creator(t).Call(ctx, http.MethodPost, "/v1/wallets:getNames", wallets, &labels))
	if len(labels.Names) != 1 || labels.Names[strings.ToLower(buyer.Address)] != "Real Buyer" {
		t.Errorf("the wallets are called %v", labels.Names)
	}
}
