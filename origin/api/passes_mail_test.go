package api_test

import (
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// outbox builds one that is not run, so its messages keep waiting.
func (w *origin) outbox(db *kv.DB, orders *passes.Service) *mail.Outbox {
	server, err := relay.New(conf.Origin{Mail: conf.Mail{Server: "smtp://127.0.0.1:1", From: "passes@yard.example"}})
	must(w.t, err)
	o, err := mail.Open(mail.Config{DB: db, Relay: server, DailyLimit: 100, Buyers: orders.Buyers,
		Membership: func(passes.Order) *model.Membership { return nil },
		OwnTexts:   func() model.EmailTexts { return w.catalog.Storefront().EmailTexts },
		Brand:      func() brand.Brand { return brand.Brand{} }, PublicURL: "https://yard.example", Log: zap.NewNop()})
	must(w.t, err)
	return o
}

// mailed lists the orders whose emails wait.
func (w *origin) mailed() (out []string) {
	var list struct {
		Links []struct{ Email string } `json:"claim_links"`
	}
	w.want(200, &list, "GET", crewPath+"/claim_links?mail_state=waiting", "")
	for _, l := range list.Links {
		out = append(out, l.Email)
	}
	return out
}

func TestEmailsAreOnlySentWhenAskedFor(t *testing.T) {
	w := open(t, cluster{})
	const links = crewPath + "/claim_links"
	w.want(200, nil, "POST", links, `{"order_id":"ida@yard.example"}`)
	w.want(200, nil, "POST", links, `{"order_id":"1","email":"uwe@yard.example"}`)
	w.want(200, nil, "POST", links+":import", "nina@yard.example\n")
	w.want(200, nil, "POST", links+":import?mail=true&dry_run=true", "nina@yard.example\n")
	w.want(400, nil, "POST", links, `{"order_id":"2","mail":"a,b@yard.example"}`)
	// The creator has replaced the link, and the shop repeats its webhook.
	w.want(200, nil, "POST", links+":replace", `{"order_id":"1"}`)
	w.want(200, nil, "POST", links, `{"order_id":"1","mail":"uwe@yard.example"}`)
	if got := w.mailed(); len(got) != 0 {
		t.Fatalf("emails for %q", got)
	}

	const list = "order id,name,email\n1,Uwe,uwe@yard.example\n3,Otto,\n4,Olga,olga@yard.example\n"
	for _, want := range []int{1, 0} {
		var answer struct{ Emails int }
		a := w.want(200, &answer, "POST", links+":import?mail=true", list)
		if answer.Emails != want || strings.Count(string(a.Bytes), "no email is sent") != 2 || strings.Contains(string(a.Bytes), walletlist.NoEmail) {
			t.Errorf("%s", a.Bytes)
		}
	}
	w.want(202, nil, "POST", links+":mail", `{"order_id":"1","mail":"uwe@new.example"}`)
	w.want(400, nil, "POST", links+":mail", `{"order_id":"3"}`)
	// Neither the shop nor the list brings the old mailbox back.
	w.want(200, nil, "POST", links, `{"order_id":"1","mail":"uwe@yard.example"}`)
	w.want(200, nil, "POST", links+":import?mail=true", list)
	if got := strings.Join(w.mailed(), " "); got != "olga@yard.example uwe@new.example" {
		t.Errorf("emails for %s", got)
	}
}

func TestRequestForLinksAnswersAlikeForUnknownAddresses(t *testing.T) {
	w := open(t, cluster{})
	w.want(200, nil, "POST", crewPath+"/claim_links", `{"order_id":"ida@yard.example"}`)
	known := w.as(nil, "POST", "/v1/claims:resend", `{"mail":"ida@yard.example"}`)
	unknown := w.as(nil, "POST", "/v1/claims:resend", `{"mail":"uwe@yard.example"}`)
	if known.StatusCode != 202 || unknown.StatusCode != 202 || string(known.Bytes) != string(unknown.Bytes) {
		t.Errorf("%s %s, and %s %s", known.Status, known.Bytes, unknown.Status, unknown.Bytes)
	}
	w.by([]string{"Sec-Fetch-Site", "cross-site"}, 403, "POST", "/v1/claims:resend", `{"mail":"ida@yard.example"}`)
	w.by(nil, 404, "POST", "/v1/claims:readRecovery", `{"token":"`+strings.Repeat("a", 88)+`"}`)
}

func TestUnclaimedOrderCanBeErased(t *testing.T) {
	w := open(t, cluster{})
	var order struct {
		Token string `json:"token_id"`
	}
	w.want(200, &order, "POST", crewPath+"/claim_links", `{"order_id":"ida@yard.example","name":"Ida","mail":"ida@yard.example"}`)
	w.want(204, nil, "POST", crewPath+"/claim_links:erase", `{"token_id":"`+order.Token+`"}`)
	for _, path := range []string{crewPath + "/claim_links", "/v1/customers", "/v1/audit"} {
		if body := strings.ToLower(string(w.want(200, nil, "GET", path, "").Bytes)); strings.Contains(body, "ida") {
			t.Errorf("%s: %s", path, body)
		}
	}
}

func TestRepeatedRequestForAnErasedOrderSendsNoEmail(t *testing.T) {
	w := open(t, cluster{})
	const request = `{"order_id":"1001","name":"Ida","mail":"ida@yard.example"}`
	first := w.link(request)
	w.want(204, nil, "POST", crewLinks+":erase", `{"token_id":"`+first.Token+`"}`)

	if again := w.link(request); again.URL != first.URL {
		t.Errorf("the link was %s, and is %s", first.URL, again.URL)
	}
	for _, query := range []string{"?mail=true&dry_run=true", "?mail=true"} {
		w.wantProblem(200, `"emails":0`, "POST", crewLinks+":import"+query, "order id,email\n1001,ida@yard.example\n")
	}
	if got := w.mailed(); len(got) != 0 {
		t.Errorf("emails for %q", got)
	}
}

func TestOwnTextIsTidiedLimitedAndPreviewed(t *testing.T) {
	w := open(t, cluster{})
	w.want(200, nil, "PATCH", "/v1/site", `{"purchase_email_text":"`+strings.Repeat("ü", 1000)+`"}`)
	w.wantProblem(400, "/link_email_text", "PATCH", "/v1/site", `{"link_email_text":"`+strings.Repeat("a", 1001)+`"}`)
	w.want(200, nil, "PATCH", "/v1/site", `{"link_email_text":" We have\r\nmoved.\u001b\n"}`)

	w.wantProblem(200, `Hallo Alex,\n\nWe have\nmoved.\n\nDein`, "GET", "/v1/site/emails/link?language=de", "")
	w.wantProblem(400, "language", "GET", "/v1/site/emails/link?language=tlh", "")
	w.wantProblem(404, "want purchase", "GET", "/v1/site/emails/code", "")

	w.want(200, nil, "PATCH", "/v1/site", `{"link_email_text":null}`)
	w.wantProblem(200, `Hello Alex,\n\nYour pass`, "GET", "/v1/site/emails/link", "")
}
