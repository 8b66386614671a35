package api_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// markedOrigin has a marked name or email address in every store that keeps one. A mark is a word such as buyer_mark_name.
type markedOrigin struct {
	*origin
	parameters map[string]string // of paths; they lead to the marked records
	bodies     []string          // that name the marked records without repeating a mark
}

func openMarked(t *testing.T) *markedOrigin {
	w := &markedOrigin{origin: open(t, cluster{}), bodies: []string{`{}`}}
	w.parameters = map[string]string{"contract": crew, "wallet": ada, "customer": ada, "video": "film", "kind": "invitation"}
	_, err := w.catalog.Create(t.Context(), model.Video{ID: "film", Title: "Film", Gate: []byte(`{"public":true}`),
		Manifest: &model.Manifest{}, Sites: []model.Site{"https://club.example"}})
	must(t, err)

	w.markTeam()
	w.markEvents()
	w.markOrders()
	w.markCardOrder()
	w.markViewer()
	return w
}

func (w *markedOrigin) markTeam() {
	member := w.signIn(bob, w.invite("team_mark_member", "owner"))
	w.parameters["member"] = w.idOf(member)
	w.parameters["key"] = w.makeAll(member)["key"].ID
	w.parameters["invitation"] = w.by(member, 201, "POST", "/v1/invitations", `{"name":"team_mark_invited","role":"editor"}`).ID
	w.parameters["grant"] = w.parameters["invitation"]

	w.by(member, 202, "POST", "/v1/passes", `{"name":"Rowers"}`)
	w.by(member, 202, "POST", crewPath+"/sales", `{"number":3}`)
	w.by(member, 200, "PATCH", crewPath+"/offer", `{"url":"https://yard.example"}`)
	w.link(`{"order_id":"by a member"}`, member...)
}

// markEvents adds an event about an order, and a delivery whose receiver has answered with a name.
func (w *markedOrigin) markEvents() {
	receiver := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(out, "buyer_mark_delivery")
	}))
	w.t.Cleanup(receiver.Close)

	var hook made
	w.want(201, &hook, "POST", "/v1/webhooks", `{"url":"`+receiver.URL+`","types":["pass.failed"]}`)
	w.passFails(wallet, model.PassData{Step: "mint", Token: "7", Order: "buyer_mark_event@yard.example"})

	var list struct {
		Deliveries []struct{ ID, Response string }
	}
	w.await("the delivery", func() bool {
		w.want(200, &list, "GET", "/v1/webhooks/"+hook.ID+"/deliveries", "")
		return len(list.Deliveries) > 0 && list.Deliveries[0].Response != ""
	})
	w.parameters["webhook"], w.parameters["delivery"] = hook.ID, list.Deliveries[0].ID
}

func (w *markedOrigin) markOrders() {
	// sameCalls use the order 1.
	for _, id := range []string{"1", "1001"} {
		w.link(`{"order_id":"` + id + `","name":"buyer_mark_name","mail":"buyer_mark_mail@yard.example"}`)
	}
	w.want(200, nil, "POST", crewLinks+":import", "order id,name,email\n1002,buyer_mark_listed,buyer_mark_replaced@yard.example\n")
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"1002"}`)
	w.want(202, nil, "POST", crewLinks+":mail", `{"order_id":"1002"}`)
	w.link(`{"order_id":"buyer_mark_id","email":"known@yard.example"}`)

	claimed := w.link(`{"order_id":"1003","name":"buyer_mark_claimed","email":"buyer_mark_mail@yard.example"}`)
	_, secret, _ := strings.Cut(claimed.URL, "#")
	// The route would wait for the chain.
	must(w.t, w.claims.Claim(secret, passes.Recipient{Wallet: model.Wallet{18: 0x0b, 19: 0x0b}}))
	w.want(202, nil, "POST", crewPath+":give", `{"wallets":["`+held+`"],"names":{"`+held+`":"buyer_mark_label"}}`)

	w.bodies = append(w.bodies, `{"order_id":"1001"}`, `{"order_id":"1002"}`, `{"token_id":"`+claimed.Token+`"}`,
		`{"secret":"`+secret+`"}`, `{"wallets":["`+held+`","`+bob+`"]}`, `{"mail":"known@yard.example"}`,
		"order id\n1001\n1002\n1003\n", "order id,email\n1002,other@yard.example\n", "known@yard.example\n")
}

func (w *markedOrigin) markCardOrder() {
	var checkout made
	w.connect(liveKey)
	w.schedule()
	w.parameters["sale"] = w.price(`{"price":"9 EUR","every":"month"}`)
	w.want(200, &checkout, "POST", "/v1/checkouts", `{"sale":"`+w.parameters["sale"]+`","wallet":"`+ada+`"}`)
	must(w.t, w.stripe.Pay(checkout.URL, fakestripe.Buyer{Name: "buyer_mark_card", Email: "buyer_mark_stripe@yard.example"}))

	receipt := `{"secret":"` + checkout.Secret + `"}`
	w.want(200, nil, "POST", "/v1/checkouts:read", receipt)
	w.parameters["order"], _, _ = strings.Cut(checkout.Secret, ".")
	w.bodies = append(w.bodies, receipt, `{"order_id":"`+w.parameters["order"]+`"}`, `{"sale":"`+w.parameters["sale"]+`","wallet":"`+ada+`"}`)
}

// markViewer adds a viewer whose site uses email addresses as ids.
func (w *markedOrigin) markViewer() {
	const id = "viewer_mark_id@club.example"
	var link made
	w.want(201, &link, "POST", "/v1/viewer_links", `{"external_id":"`+id+`","message":"club.example `+id+`","signature":"signed",`+clubSite+`}`)
	w.want(201, nil, "POST", "/v1/viewer_sessions", `{"external_id":"`+id+`","video":"film",`+clubSite+`}`)
	w.parameters["link"] = link.ID
}
