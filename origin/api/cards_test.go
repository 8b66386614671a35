package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// The keys of three Stripe accounts. origin.stripe is the stand-in of the first.
const liveKey, otherLiveKey, testKey = "rk_live_first", "rk_live_second", "rk_test_third"

// cards builds sales by card that are not run, so only requests settle an order.
func (w *origin) cards(db *kv.DB, collections *passes.Service) *cards.Service {
	accounts := map[string]http.Handler{}
	for _, key := range []string{testKey, otherLiveKey, liveKey} {
		var err error
		w.stripe, err = fakestripe.New(fakestripe.Config{URL: "https://stripe.example", Live: key != testKey})
		must(w.t, err)
		accounts["Bearer "+key] = w.stripe.Handler()
	}
	server := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		account := accounts[r.Header.Get("Authorization")]
		if account == nil {
			account = accounts["Bearer "+testKey] // which refuses live keys
		}
		account.ServeHTTP(out, r)
	}))
	w.t.Cleanup(server.Close)
	secrets, err := crypt.NewSealer(bytes.Repeat([]byte{1}, 32), "stripe")
	must(w.t, err)
	s, err := cards.Open(cards.Config{Store: db.Bucket("cards"), Passes: collections, Secrets: secrets, Key: []byte("key"), APIURL: server.URL,
		PublicURL: "https://localhost", PollInterval: time.Hour, IsTestChain: func(id model.ChainID) bool { return id == 31337 },
		Tell: w.events.Append, Log: zap.NewNop(), CheckLive: w.checkLive})
	must(w.t, err)
	w.catalog.SellWith(catalog.Seller{Prices: s, Sale: collections.Sales.Find, IsManaged: collections.Collections.Made})
	return s
}

func (w *origin) connect(key string) { w.want(200, nil, "PUT", "/v1/cards", `{"key":"`+key+`"}`) }

// buy pays for a new sale, and returns the id of the order.
func (w *origin) buy(terms string) string {
	var sale struct{ ID string }
	var checkout struct{ URL, Secret string }
	w.schedule()
	w.want(200, &sale, "POST", crewPath+"/card_sales", terms)
	w.want(200, &checkout, "POST", "/v1/checkouts", `{"sale":"`+sale.ID+`","wallet":"`+ada+`"}`)
	must(w.t, w.stripe.Pay(checkout.URL, fakestripe.Buyer{Email: "ada@yard.example"}))
	w.want(200, nil, "POST", "/v1/checkouts:read", `{"secret":"`+checkout.Secret+`"}`)
	id, _, _ := strings.Cut(checkout.Secret, ".")
	return id
}

func (w *origin) wantProblem(status int, text, method, path, body string) {
	w.t.Helper()
	if a := w.want(status, nil, method, path, body); !strings.Contains(string(a.Bytes), text) {
		w.t.Errorf("%s %s: %s, want %q", method, path, a.Bytes, text)
	}
}

func TestAnEditorCanNeitherChangeTheStripeAccountNorRefund(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	order, editor := w.buy(`{"price":"9 EUR"}`), w.signIn(bob, w.invite("Bob", "editor"))
	for _, call := range [][3]string{
		{"PUT", "/v1/cards", `{"key":"` + otherLiveKey + `"}`}, {"DELETE", "/v1/cards"}, {"POST", "/v1/card_orders/" + order + ":refund"},
	} {
		if a := w.as(editor, call[0], call[1], call[2]); a.StatusCode != 403 {
			t.Errorf("%s %s: %s", call[0], call[1], a.Status)
		}
	}
	if a := w.as(editor, "POST", crewPath+"/card_sales", `{"price":"12 EUR"}`); a.StatusCode != 200 {
		t.Errorf("an editor sets a price: %s", a.Bytes)
	}
	for range 2 {
		w.wantProblem(200, `"state":"refunded"`, "POST", "/v1/card_orders/"+order+":refund", "")
	}
}

func TestStripesSecretsAreInNoAnswerAndNoRow(t *testing.T) {
	w := open(t, cluster{})
	var said []byte
	for _, key := range []string{"rk_live_revoked", "pk_live_first", "whsec_first", liveKey} {
		said = append(said, w.do("PUT", "/v1/cards", `{"key":"`+key+`"}`, "Idempotency-Key", fmt.Sprint(len(said))).Bytes...)
	}
	w.buy(`{"price":"9 EUR"}`)
	for _, path := range []string{"/v1/cards", "/v1/audit", "/v1/events", "/v1/card_orders", crewPath + "/card_sales"} {
		said = append(said, w.want(200, nil, "GET", path, "").Bytes...)
	}
	must(t, w.db.Export(func(string) bool { return false }, func(row kv.StoredRow) error {
		said = append(said, row.Value...)
		return nil
	}))
	for _, secret := range []string{"_first", "_revoked", w.stripe.WebhookSecrets()["https://localhost"+cards.WebhookPath]} {
		if bytes.Contains(said, []byte(secret)) {
			t.Errorf("found %q", secret)
		}
	}
	if !bytes.Contains(said, []byte("sealed_key")) || !bytes.Contains(said, []byte("publishable key")) {
		t.Errorf("the search has missed the account's row, or a refusal: %.500s", said)
	}
}

func (w *origin) checkLive() error {
	if w.awaitsBackup.Load() {
		return fault.New("test", fault.Conflict, "no real money before the first backup")
	}
	return nil
}

func TestNewSiteTakesNoRealMoneyBeforeItsFirstBackup(t *testing.T) {
	w := open(t, cluster{})
	w.awaitsBackup.Store(true)
	w.connect(liveKey)
	var sale struct{ ID string }
	w.want(200, &sale, "POST", crewPath+"/card_sales", `{"price":"9 EUR"}`)
	w.schedule()

	checkout := `{"sale":"` + sale.ID + `","wallet":"` + ada + `"}`
	onChain := func(chain int, wei string) string {
		return fmt.Sprintf(`{"chain":%d,"pass":%q,"creator":%q,"number":5,"price_wei":%q}`, chain, crew, ada, wei)
	}
	w.wantProblem(503, "nothing was charged", "POST", "/v1/checkouts", checkout)
	w.wantProblem(409, "first backup", "POST", crewPath+"/sales", `{"creator":"`+ada+`","number":5,"price_wei":"5"}`)
	w.wantProblem(409, "first backup", "POST", "/v1/sales:prepare", onChain(8453, "5"))
	w.want(200, nil, "POST", "/v1/sales:prepare", onChain(8453, "0"))
	w.want(200, nil, "POST", "/v1/sales:prepare", onChain(31337, "5"))

	w.awaitsBackup.Store(false)
	w.want(200, nil, "POST", "/v1/checkouts", checkout)
	w.want(200, nil, "POST", "/v1/sales:prepare", onChain(8453, "5"))
}

func TestATestKeySellsNothingOnARealChain(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	var sale struct{ ID string }
	w.want(200, &sale, "POST", crewPath+"/card_sales", `{"price":"9 EUR"}`)
	w.schedule()
	w.connect(testKey)
	w.wantProblem(409, "only on test chains", "POST", crewPath+"/card_sales", `{"price":"12 EUR"}`)
	w.wantProblem(503, "nothing was charged", "POST", "/v1/checkouts", `{"sale":"`+sale.ID+`","wallet":"`+ada+`"}`)
}

func TestAnAccountIsNotLeftWhileMembersPayIt(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.buy(`{"price":"9 EUR","every":"month"}`)
	w.wantProblem(409, "would go on charging your members (1)", "DELETE", "/v1/cards", "")
	w.wantProblem(409, "would go on charging", "PUT", "/v1/cards", `{"key":"`+otherLiveKey+`"}`)
	w.connect(liveKey)
	w.wantProblem(200, `"state":"active"`, "GET", "/v1/card_orders", "")
	w.want(204, nil, "DELETE", "/v1/cards?force=true", "")
}

func TestValidatingAPriceStartsNoSale(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.wantProblem(400, "at least 50", "POST", crewPath+"/card_sales", `{"price":"12 JPY","validate_only":true}`)
	w.want(200, nil, "POST", crewPath+"/card_sales", `{"price":"99 JPY","validate_only":true}`)
	w.wantProblem(200, `"card_sales":[]`, "GET", crewPath+"/card_sales", "")
}

func TestAMembershipIsMonthlyOrYearly(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.wantProblem(400, "month or year", "POST", crewPath+"/card_sales", `{"price":"9 EUR","every":"week"}`)
}

func TestTheOfferLeadsToTheLowestPriceThatIsOnSale(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.schedule()
	var yearly, monthly, again struct{ ID string }
	w.want(200, &yearly, "POST", crewPath+"/card_sales", `{"price":"90 EUR","every":"year"}`)
	w.want(200, &monthly, "POST", crewPath+"/card_sales", `{"price":"9.5 eur","every":"month"}`)
	w.want(200, &again, "POST", crewPath+"/card_sales", `{"price":"€9,50","every":"month"}`)
	if again != monthly {
		t.Errorf("%+v, %+v, %+v", yearly, monthly, again)
	}
	w.wantProblem(200, "Join for 9.50 EUR a month", "GET", crewPath+"/offer", "")
	w.want(204, nil, "POST", crewPath+"/card_sales/"+monthly.ID+":end", "")
	w.wantProblem(200, "Join for 90 EUR a year", "GET", crewPath+"/offer", "")
	w.wantProblem(200, `"prices":[{"sale":"`+yearly.ID, "POST", "/v1/checkouts:readSale", `{"sale":"`+monthly.ID+`"}`)
	w.want(204, nil, "POST", crewPath+"/card_sales/"+yearly.ID+":end", "")
	if a := w.want(200, nil, "GET", crewPath+"/offer", ""); strings.Contains(string(a.Bytes), "url") {
		t.Errorf("%s", a.Bytes)
	}
}

func TestACheckoutStartsAfterAClockHasJumped(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.schedule()
	var sale struct{ ID string }
	w.want(200, &sale, "POST", crewPath+"/card_sales", `{"price":"9 EUR"}`)
	must(t, w.stripe.Advance(48*time.Hour))
	w.want(200, nil, "POST", "/v1/checkouts", `{"sale":"`+sale.ID+`","wallet":"`+ada+`"}`)
}

func TestALinkIsBoughtWithoutARecipient(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.schedule()
	var sale struct{ ID string }
	w.want(200, &sale, "POST", crewPath+"/card_sales", `{"price":"9 EUR"}`)
	asLink := `{"sale":"` + sale.ID + `","deliver":"link"`
	w.wantProblem(400, "/deliver", "POST", "/v1/checkouts", asLink+`,"wallet":"`+ada+`"}`)
	w.wantProblem(400, "/deliver", "POST", "/v1/checkouts", asLink+`,"replaces":"secret"}`)

	var checkout struct{ URL, Secret string }
	w.want(200, &checkout, "POST", "/v1/checkouts", asLink+"}")
	must(t, w.stripe.Pay(checkout.URL, fakestripe.Buyer{Email: "ada@yard.example"}))
	w.want(200, nil, "POST", "/v1/checkouts:read", `{"secret":"`+checkout.Secret+`"}`)
	w.wantProblem(200, `"state":"open"`, "GET", crewPath+"/claim_links", "")
}
