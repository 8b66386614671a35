package api_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

const (
	otherShop  = "https://other.example/join"
	linkBody   = `{"url":"` + otherShop + `","words":"Join for 5 EUR a month"}`
	saleBody   = `{"creator":"` + bob + `","price_wei":"1000000000000000000","number":5}`
	royaltyToB = `{"description":"Knots","owner":"` + bob + `","royalty_bps":2500}`
)

type moneyGrant struct {
	Kind, ID, Name, Payee string
	By                    string `json:"created_by"`
	Paused                bool
}

func (g moneyGrant) path() string { return "/v1/grants/" + g.Kind + "/" + g.ID }

// wantMoney compares the kinds of an actor's grants that direct money, and returns the grants.
func (w *origin) wantMoney(actor string, want ...string) []moneyGrant {
	w.t.Helper()
	var list struct{ Grants []moneyGrant }
	w.want(200, &list, "GET", "/v1/grants?kind=sale,royalty,offer_link,stripe_account&created_by="+actor, "")

	var got []string
	for _, g := range list.Grants {
		got = append(got, g.Kind)
	}
	if !slices.Equal(got, want) {
		w.t.Fatalf("%q directs %+v, want %q", actor, list.Grants, want)
	}
	return list.Grants
}

func (w *origin) revoke(actor string, count int) {
	w.t.Helper()
	w.wantProblem(200, fmt.Sprintf(`"ended_count":%d}`, count), "POST", "/v1/grants:revoke", `{"created_by":"`+actor+`"}`)
}

func TestMoneyIsNamedAfterARemovalAndEndsWhenItIsRevoked(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	w.lesson("knots")
	w.by(cookie, 202, "POST", crewPath+"/sales", saleBody)
	w.by(cookie, 202, "POST", clonedPath+":setProfile", royaltyToB)
	w.by(cookie, 200, "PATCH", crewPath+"/offer", linkBody)
	w.by(cookie, 200, "PUT", "/v1/videos/knots/offer", linkBody)

	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	var got []string
	for _, g := range w.wantMoney("member:"+id, "offer_link", "royalty", "sale") {
		got = append(got, g.Name+" to "+g.Payee)
	}
	want := []string{"Join for 5 EUR a month to " + otherShop, "Course, 25 % to " + bob, "Crew, 1 ETH to " + bob}
	if !slices.EqualFunc(got, want, strings.EqualFold) {
		t.Errorf("%q, want %q", got, want)
	}

	w.revoke("member:"+id, 3)
	w.wantMoney("")
	w.want(404, nil, "GET", "/v1/videos/knots/offer", "")
	w.wantProblem(200, `"state":"ending"`, "GET", crewPath+"/sales", "")
	w.wantProblem(200, `"profile":{"description":"Knots","state":"waiting"}`, "GET", clonedPath, "")
}

func TestARestoredVideoLacksALinkThatWasRevokedMeanwhile(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	_, err := w.catalog.Create(t.Context(), model.Video{ID: "knots", Title: "Knots", Creator: "admin", State: model.Created, Gate: []byte(crewGate)})
	must(t, err)
	w.by(cookie, 200, "PUT", "/v1/videos/knots/offer", linkBody)
	w.by(cookie, 204, "DELETE", "/v1/videos/knots", "")
	w.want(200, nil, "POST", "/v1/videos/knots:restore", "")
	w.wantProblem(200, otherShop, "GET", "/v1/videos/knots/offer", "")

	w.by(cookie, 204, "DELETE", "/v1/videos/knots", "")
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	w.revoke("member:"+id, 1)
	w.want(200, nil, "POST", "/v1/videos/knots:restore", "")
	w.want(404, nil, "GET", "/v1/videos/knots/offer", "")
}

func TestEditingOrCopyingAGrantDoesNotChangeItsMaker(t *testing.T) {
	w := open(t, cluster{})
	w.lesson("knots")
	id, key := w.key(`{"name":"cms","scopes":["videos:write"]}`)
	w.by(key, 200, "PATCH", crewPath+"/offer", fmt.Sprintf(`{"url":%q,"sales":[{"chain":1,"contract":%q}]}`, otherShop, wallet))
	w.by(key, 202, "POST", clonedPath+":setProfile", royaltyToB)

	asRead := w.want(200, nil, "GET", "/v1/videos/knots/offer", "")
	w.want(200, nil, "PUT", "/v1/videos/knots/offer", string(asRead.Bytes))
	w.want(202, nil, "POST", clonedPath+":setProfile", `{"description":"Sails","owner":"`+bob+`","royalty_bps":100}`)
	must(t, w.money.Prune(time.Now()))
	w.wantMoney("key:"+id, "offer_link", "royalty", "sale")

	w.revoke("key:"+id, 3)
	w.want(404, nil, "GET", "/v1/videos/knots/offer", "")
	w.want(200, nil, "PATCH", crewPath+"/offer", linkBody)
	must(t, w.money.Prune(time.Now()))
	w.wantMoney("admin", "offer_link")

	rows := 0
	must(t, w.db.Bucket("money_grants").Sizes(func([]byte, int64) { rows++ }))
	if rows != 1 {
		t.Errorf("%d makers are stored for one grant", rows)
	}
}

func TestAConfirmedGrantOutlastsItsMaker(t *testing.T) {
	w := open(t, cluster{})
	id, key := w.key(`{"name":"cms","scopes":["videos:write"]}`)
	w.by(key, 202, "POST", crewPath+"/sales", saleBody)
	w.by(key, 202, "POST", "/v1/passes", `{"name":"Guests","owner":"`+bob+`"}`)
	sale := w.wantMoney("key:"+id, "royalty", "sale")[1]

	w.by(key, 403, "POST", sale.path()+":confirm", "")
	w.want(400, nil, "POST", "/v1/grants/key/"+id+":confirm", "")
	w.want(204, nil, "POST", sale.path()+":confirm", "")
	w.revoke("key:"+id, 1)
	w.wantMoney("admin", "sale")
}

func TestAFreeSaleIsRevokedToo(t *testing.T) {
	w := open(t, cluster{})
	w.want(202, nil, "POST", crewPath+"/sales", `{"number":5}`)
	if g := w.wantMoney("admin", "sale")[0]; g.Name != "Crew, free" || g.Payee != "" {
		t.Errorf("%+v", g)
	}
	w.revoke("admin", 1)
	w.wantProblem(200, `"state":"ending"`, "GET", crewPath+"/sales", "")
}

func TestALinkOfAnEarlierReleaseIsListedWithoutAMaker(t *testing.T) {
	w := open(t, cluster{})
	_, err := w.catalog.EditOffer(t.Context(), catalog.OfSeries("knots"), func(o *model.Offer) { o.URL = otherShop })
	must(t, err)
	w.want(200, nil, "PATCH", crewPath+"/offer", linkBody)

	w.wantMoney("admin")
	w.want(204, nil, "DELETE", w.wantMoney("", "offer_link")[0].path(), "")
	w.wantMoney("")
}

func TestARevokedStripeAccountTakesNoCheckoutUntilAnOwnerConfirmsIt(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	w.by(cookie, 200, "PUT", "/v1/cards", `{"key":"`+liveKey+`"}`)
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")
	order := w.buy(`{"price":"9 EUR"}`)
	checkout := `{"sale":"` + w.price(`{"price":"12 EUR"}`) + `","wallet":"` + bob + `"}`

	w.revoke("member:"+id, 1)
	w.revoke("member:"+id, 0)
	w.want(503, nil, "POST", "/v1/checkouts", checkout)
	w.wantProblem(200, "checkouts are paused", "GET", "/v1/cards", "")
	w.wantProblem(200, `"state":"refunded"`, "POST", "/v1/card_orders/"+order+":refund", "")

	account := w.wantMoney("member:"+id, "stripe_account")[0]
	if !account.Paused || !strings.Contains(account.Payee, "acct_") || !strings.HasSuffix(account.Payee, " irst") {
		t.Errorf("%+v", account)
	}
	w.want(204, nil, "POST", account.path()+":confirm", "")
	w.want(200, nil, "POST", "/v1/checkouts", checkout)
	w.wantMoney("admin", "stripe_account")

	w.connect(otherLiveKey)
	w.want(404, nil, "POST", account.path()+":confirm", "")
}

func TestKeyOfARemovedMemberDirectsNoMoney(t *testing.T) {
	w, _, id, cookie := withOwners(t)
	w.lesson("knots")
	w.connect(liveKey)
	w.want(200, nil, "PATCH", clonedPath+"/offer", linkBody)
	w.want(202, nil, "POST", clonedPath+":setProfile", `{"owner":"`+bob+`"}`)
	key := w.by(cookie, 201, "POST", "/v1/keys", fullKey("")).bearer()
	series := w.by(key, 201, "POST", "/v1/series", `{"title":"Knots"}`).ID
	w.want(204, nil, "DELETE", "/v1/members/"+id, "")

	before := w.wantMoney("", "offer_link", "royalty", "stripe_account")
	foreignSale := fmt.Sprintf(`{"sales":[{"chain":1,"contract":%q}]}`, wallet)
	for _, call := range [][3]string{
		{"PUT", "/v1/cards", `{"key":"` + otherLiveKey + `","force":true}`},
		{"PATCH", "/v1/cards", `{"invoices":true}`},
		{"DELETE", "/v1/cards?force=true"},
		{"POST", before[2].path() + ":confirm"},
		{"POST", "/v1/card_orders/" + w.buy(`{"price":"9 EUR"}`) + ":refund"},
		{"POST", crewPath + "/card_sales", `{"price":"1 EUR"}`},
		{"POST", crewPath + "/sales", `{"number":5}`},
		{"POST", crewPath + "/sales", saleBody},
		{"POST", "/v1/sales:prepare", `{"chain":1,"pass":"` + crew + `",` + saleBody[1:]},
		{"POST", crewPath + "/sales/" + wallet.String() + ":offer"},
		{"POST", "/v1/passes", `{"name":"Guests","owner":"` + bob + `"}`},
		{"POST", clonedPath + ":setProfile", royaltyToB},
		{"PATCH", crewPath + "/offer", linkBody},
		{"PATCH", "/v1/series/" + series + "/offer", foreignSale},
		{"PUT", "/v1/videos/knots/offer", linkBody},
		{"PUT", "/v1/videos/knots/offer", foreignSale},
	} {
		if a := w.as(key, call[0], call[1], call[2]); a.StatusCode != 401 || !bytes.Contains(a.Bytes, []byte("suspended")) {
			t.Errorf("%s %s: %s %s", call[0], call[1], a.Status, a.Bytes)
		}
	}

	if after := w.wantMoney("", "offer_link", "royalty", "stripe_account"); !slices.Equal(before, after) {
		t.Errorf("%+v, want %+v", after, before)
	}
}

func TestAuditLinesSayWhereMoneyGoes(t *testing.T) {
	w := open(t, cluster{})
	w.lesson("knots")
	w.connect(liveKey)
	w.want(202, nil, "POST", clonedPath+":setProfile", royaltyToB)
	w.want(202, nil, "POST", "/v1/passes", `{"name":"Guests","owner":"`+bob+`"}`)
	w.want(200, nil, "PATCH", crewPath+"/offer", linkBody)
	w.want(200, nil, "PATCH", "/v1/site", `{"terms_url":"`+otherShop+`"}`)
	w.want(200, nil, "PUT", "/v1/videos/knots/offer", `{"url":"`+otherShop+"?"+strings.Repeat("&", 1900)+`"}`) // 11 KB in JSON
	w.revoke("admin", 5)

	for action, want := range map[string]string{
		"cards.connect": "acct_", "passes.setProfile": `"royalty_bps":"2500"`, "passes.create": strings.ToLower(bob),
		"passes.setOffer": otherShop, "site.update": otherShop, "offer.set": otherShop, "grant.revoke": otherShop,
	} {
		w.wantProblem(200, want, "GET", "/v1/audit?action="+action, "")
	}
}
