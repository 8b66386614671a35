package api_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/rest/resttest"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/test/harness/tier"
)

const ida = "ida@yard.example"

// loginSite has one edge, and takes the emails with codes.
type loginSite struct{ codes chan mail.Code }

func (loginSite) HasRoomForCode(bool) bool { return true }
func (s loginSite) SendCode(c mail.Code)   { s.codes <- c }
func (loginSite) SharedHost() string       { return "yard.example" }
func (loginSite) IsEdge(host string) bool  { return host == "yard.example" }

func (loginSite) SitesOf(context.Context, model.VideoID) ([]model.Site, error) { return nil, nil }

func (loginSite) LoginMessage(host string, w model.Wallet) (string, model.Hash, error) {
	return host + " wants " + w.String(), model.Hash{1}, nil
}

func (w *origin) logins(db *kv.DB, orders *passes.Service) *emaillogin.Service {
	master := bytes.Repeat([]byte{1}, 32)
	secrets, err := crypt.NewSealer(master, "devices")
	must(w.t, err)
	key, err := emaillogin.DeriveKey(master)
	must(w.t, err)

	w.codes = make(chan mail.Code, 16) // more than any test leaves unread
	site := loginSite{w.codes}
	s, err := emaillogin.New(emaillogin.Config{DB: db, Key: key, Secrets: secrets, Mail: site, Closings: w.catalog, Site: site,
		IsCustomer:    func(a emaillogin.Account) bool { return len(orders.Buyers.PurchasesOf(a.Email)) > 0 },
		PasskeyDomain: "yard.example", Now: func() time.Time { return time.Now().Add(time.Duration(w.skew.Load())) }, Log: zap.NewNop()})
	must(w.t, err)
	return s
}

func openWithEmailLogin(t *testing.T) *origin {
	w := open(t, cluster{})
	w.want(200, nil, "POST", crewPath+":setEmailLogin", `{"email_login":"on"}`)
	return w
}

// enterCode asks for a code and enters it, on a new device if that is nil.
func (w *origin) enterCode(device []string, address string) resttest.Answer {
	w.t.Helper()
	w.by(device, 202, "POST", "/v1/account:sendCode", `{"email":"`+address+`"}`)
	code := <-w.codes
	return w.as(device, "POST", "/v1/account:verify", fmt.Sprintf(`{"email":%q,"code":%q}`, address, code.Digits))
}

// device signs a new one in, and returns the headers with its cookie.
func (w *origin) device(address string) []string {
	w.t.Helper()
	cookie, _, _ := strings.Cut(w.enterCode(nil, address).Header.Get("Set-Cookie"), ";")
	return []string{"Cookie", cookie}
}

// wantAs is wantProblem for a request with other headers than the admin's.
func (w *origin) wantAs(who []string, status int, text, path, body string) {
	w.t.Helper()
	if a := w.as(who, "POST", path, body); a.StatusCode != status || !strings.Contains(string(a.Bytes), text) {
		w.t.Errorf("%s %s: %s %s, want %d %q", path, body, a.Status, a.Bytes, status, text)
	}
}

var accountVerbs = []string{"sendCode", "readLink", "verify", "read", "readPayments", "signIn", "signOut", "signOutAll", "move", "recover"}

func TestAccountRoutesNeedEmailLoginAndAPageOfTheOrigin(t *testing.T) {
	w := open(t, cluster{})
	w.by(nil, 404, "GET", "/account", "")
	for _, verb := range accountVerbs {
		w.by(nil, 404, "POST", "/v1/account:"+verb, `{}`)
	}

	w.want(200, nil, "POST", crewPath+":setEmailLogin", `{"email_login":"on"}`)
	phone := w.device(ida)
	for _, page := range [][]string{{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Site", "same-site"}, {"Origin", "https://studio.example"}} {
		for _, verb := range accountVerbs {
			w.wantAs(slices.Concat(phone, page), 403, "another site", "/v1/account:"+verb, `{}`)
		}
	}
	w.wantAs(phone, 200, ida, "/v1/account:read", `{}`)
}

func TestCustomersCookieIsForThisHostAndOpensNothingOfTheTeam(t *testing.T) {
	w := openWithEmailLogin(t)
	c, err := http.ParseSetCookie(w.enterCode(nil, ida).Header.Get("Set-Cookie"))
	must(t, err)

	isForThisHost := c.Name == "__Host-customer" && c.Domain == "" && c.Path == "/"
	isGuarded := c.Secure && c.HttpOnly && c.SameSite == http.SameSiteStrictMode
	if !isForThisHost || !isGuarded || c.MaxAge != 90*24*60*60 {
		t.Errorf("%s", c.Raw)
	}
	w.by([]string{"Cookie", c.Name + "=" + c.Value}, 401, "GET", "/v1/customers", "")
}

func TestAnswersAreAlikeForACustomerAndAStranger(t *testing.T) {
	w := openWithEmailLogin(t)
	w.link(`{"order_id":"` + ida + `","deliver":"email"}`)

	requestID := regexp.MustCompile(`"request_id":"\w+"`)
	answersFor := func(address string) (all []string) {
		wrongCode := `{"email":"` + address + `","code":"00000000"}`
		for _, call := range [][2]string{{"verify", wrongCode}, {"sendCode", `{"email":"` + address + `"}`}, {"verify", wrongCode}} {
			a := w.as(nil, "POST", "/v1/account:"+call[0], call[1])
			body := requestID.ReplaceAll(a.Bytes, nil)
			all = append(all, fmt.Sprintf("%s %q %s", a.Status, a.Header.Values("Set-Cookie"), body))
			if call[0] == "sendCode" && (<-w.codes).IsCustomer != (address == ida) {
				t.Fatal("only Ida should be a customer")
			}
		}
		return all
	}
	if customer, stranger := answersFor(ida), answersFor("uwe@yard.example"); !slices.Equal(customer, stranger) {
		t.Errorf("a customer gets %q, a stranger %q", customer, stranger)
	}
}

func TestOriginSignsNothingThatADeviceChose(t *testing.T) {
	w := openWithEmailLogin(t)
	phone := w.device(ida)
	const path, page = "/v1/account:signIn", `{"return":"https://yard.example/watch/knots"`

	w.wantAs(phone, 200, `"message":"yard.example wants 0x`, path, page+`}`)
	w.by(nil, 401, "POST", path, page+`}`)
	w.by(phone, 403, "POST", path, `{"return":"https://other.example/watch/knots","confirmed":true}`)
	for _, member := range []string{"message", "hash", "nonce", "wallet"} {
		w.wantAs(phone, 400, member, path, page+`,"`+member+`":"0x01"}`)
	}
}

func TestClaimForAnAccountNeedsItsCookie(t *testing.T) {
	tier.Slow(t) // this origin mints nothing, so the claim is held
	w := openWithEmailLogin(t)
	phone := w.device(ida)
	_, secret, _ := strings.Cut(w.link(`{"order_id":"1"}`).URL, "#")
	claim := `{"secret":"` + secret + `","deliver":"email"`

	w.by(nil, 401, "POST", "/v1/claims", claim+`}`)
	w.by(phone, 400, "POST", "/v1/claims", claim+`,"wallet":"`+ada+`"}`)
	w.by(slices.Concat(phone, []string{"Sec-Fetch-Site", "same-site"}), 403, "POST", "/v1/claims", claim+`}`)
	w.wantAs(phone, 200, `"in_account":true`, "/v1/claims", claim+`}`)
	w.wantProblem(200, ida, "GET", crewLinks, "")
}

func TestLinkIsDeliveredToTheAccountOfItsAddress(t *testing.T) {
	w := open(t, cluster{})
	const request = `{"order_id":"1","mail":"Ida@yard.example","deliver":"email"}`
	w.wantProblem(409, "/deliver", "POST", crewLinks, request)

	w.want(200, nil, "POST", crewPath+":setEmailLogin", `{"email_login":"on"}`)
	w.wantProblem(400, "/deliver", "POST", crewLinks, `{"order_id":"2","deliver":"pigeon"}`)
	w.wantProblem(400, "/email", "POST", crewLinks, `{"order_id":"2","deliver":"email"}`)
	w.wantProblem(200, `"claim_links":[]`, "GET", crewLinks, "")

	first := w.link(request)
	if again := w.link(request); first.State != "claiming" || again != first || len(w.mailed()) != 1 {
		t.Errorf("%+v, then %+v, with emails for %q", first, again, w.mailed())
	}
	w.wantAs(w.device(ida), 200, `"pass_name":"Crew"`, "/v1/account:read", `{"passes":true}`)
}

func TestImportDeliversOnlyUnusedLinksThatHaveAnAddress(t *testing.T) {
	w := openWithEmailLogin(t)
	w.link(`{"order_id":"3","email":"uwe@yard.example"}`)
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"3"}`)

	const list = "order id,name,email\n1,Ida," + ida + "\n2,Otto,\n3,Uwe,uwe@yard.example\n"
	for _, step := range []struct {
		name, query      string
		accounts, emails int
		orders           string
	}{
		{"a dry run", "&dry_run=true", 1, 1, `{"open":1}`},
		{"the import", "", 1, 1, `{"claiming":1,"open":2}`},
		{"a repeated dry run", "&dry_run=true", 0, 0, `{"claiming":1,"open":2}`},
		{"a repeated import", "", 0, 0, `{"claiming":1,"open":2}`},
	} {
		var got struct{ Accounts, Emails int }
		a := w.want(200, &got, "POST", crewLinks+":import?deliver=email&mail=true"+step.query, list)
		if got.Accounts != step.accounts || got.Emails != step.emails || strings.Count(string(a.Bytes), "a link instead of an account") != 1 {
			t.Errorf("%s: %s", step.name, a.Bytes)
		}
		w.wantProblem(200, `"counts":`+step.orders, "GET", crewLinks, "")
	}

	if got := w.mailed(); !slices.Equal(got, []string{ida}) {
		t.Errorf("emails for %q", got)
	}
	if a := w.as(w.device("uwe@yard.example"), "POST", "/v1/account:read", `{"passes":true}`); bytes.Contains(a.Bytes, []byte("Crew")) {
		t.Errorf("the mailbox of a replaced link sees %s", a.Bytes)
	}
}

func TestMoveNeedsAnOldDeviceANewCodeAndAPassInTheAccount(t *testing.T) {
	w := openWithEmailLogin(t)
	hers := w.link(`{"order_id":"` + ida + `","deliver":"email"}`).Token
	his := w.link(`{"order_id":"uwe@yard.example","deliver":"email"}`).Token
	phone := w.device(ida)
	const path = "/v1/account:move"
	move := func(token, to string) string {
		return fmt.Sprintf(`{"contract":%q,"token_id":%q,"wallet":%q}`, crew, token, to)
	}

	w.by(nil, 401, "POST", path, move(hers, ada))
	w.wantAs(phone, 403, "/device", path, move(hers, ada))
	w.skew.Store(int64(emaillogin.MoveWait))
	w.wantAs(phone, 403, "/code", path, move(hers, ada))
	w.wantAs(phone, 403, "/code", "/v1/account:recover", `{}`)

	w.enterCode(phone, ida)
	w.wantAs(phone, 404, "no such pass", path, move(his, ada))
	w.wantAs(phone, 404, "no such pass", path, move("none", ada))
	w.wantAs(phone, 404, "no such pass", path, strings.Replace(move(hers, ada), crew, bob, 1))
	w.wantAs(phone, 400, "/wallet", path, move(hers, "0x12"))
	w.wantAs(phone, 400, "/wallet", path, move(hers, crew))
	w.wantAs(phone, 409, "cannot move now", path, move(hers, ada)) // it is not minted yet
}

func TestOnlyAnOwnerSignsACustomerOut(t *testing.T) {
	w := openWithEmailLogin(t)
	w.link(`{"order_id":"` + ida + `","deliver":"email"}`)
	phone, laptop, stranger := w.device(ida), w.device(ida), w.device("uwe@yard.example")
	var list struct{ Customers []struct{ ID string } }
	w.await("the customer", func() bool {
		w.want(200, &list, "GET", "/v1/customers?q="+ida, "")
		return len(list.Customers) == 1
	})
	path := "/v1/customers/" + list.Customers[0].ID + ":signOut"

	w.by(w.signIn(bob, w.invite("Bob", "editor")), 403, "POST", path, "")
	w.want(404, nil, "POST", "/v1/customers/nobody:signOut", "")
	w.wantProblem(200, `"devices":2`, "POST", path, "")
	for _, device := range [][]string{phone, laptop} {
		w.by(device, 401, "POST", "/v1/account:signIn", `{"return":"https://yard.example/"}`)
	}
	w.wantAs(stranger, 200, "uwe@", "/v1/account:read", `{}`)
	w.wantProblem(200, `"devices":"2"`, "GET", "/v1/audit?action=customers.signOut", "")
}
