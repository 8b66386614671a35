package api_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"
)

const crewLinks = crewPath + "/claim_links"

type linkAnswer struct {
	URL, State, Name string
	Order            string `json:"order_id"`
	Token            string `json:"token_id"`
}

func (w *origin) link(body string, headers ...string) (out linkAnswer) {
	w.t.Helper()
	w.want(200, &out, "POST", crewLinks, body, headers...)
	return out
}

// claimWith is the body with which a wallet claims the link.
func (l linkAnswer) claimWith(wallet string) string {
	_, secret, _ := strings.Cut(l.URL, "/claim#")
	return fmt.Sprintf(`{"secret":%q,"wallet":%q}`, secret, wallet)
}

func TestOrderKeepsItsLinkAndItsCancellation(t *testing.T) {
	w := open(t, cluster{})
	first := w.link(`{"order_id":"Ada@yard.example"}`)
	if w.link(`{"order_id":" ada@yard.example"}`) != first || w.link(`{"order_id":"2"}`).URL == first.URL {
		t.Errorf("%+v", first)
	}
	w.want(200, nil, "POST", crewLinks+":cancel", `{"order_id":"refunded first"}`)
	late := w.link(`{"order_id":"refunded first"}`)
	if w.want(409, nil, "POST", "/v1/claims", late.claimWith(ada)); late.State != "cancelled" {
		t.Errorf("%+v", late)
	}
	w.want(400, nil, "POST", crewLinks, `{"order_id":" "}`)
	w.want(404, nil, "POST", "/v1/claims", linkAnswer{}.claimWith(ada))
	w.want(403, nil, "POST", "/v1/claims", first.claimWith(ada), "Sec-Fetch-Site", "same-site")
}

func TestCancellingSaysWhenNoOrderHasTheID(t *testing.T) {
	w := open(t, cluster{})
	w.link(`{"order_id":"1001"}`)

	for id, isUnknown := range map[string]bool{"1001": false, "10O1": true} {
		var got struct {
			Detail  string
			Unknown bool
		}
		w.want(200, &got, "POST", crewLinks+":cancel", `{"order_id":"`+id+`"}`)
		if strings.Contains(got.Detail, "no order with this id") != isUnknown || got.Unknown != isUnknown {
			t.Errorf("%s: %q", id, got.Detail)
		}
	}
}

func TestUnusedLinksOutlastTheirMaker(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w, _, member, cookie := withOwners(t)
	id, rotated := w.key(`{"name":"shop","scopes":["orders:write"]}`)
	_, expiring := w.key(`{"name":"trial","scopes":["orders:write"],"expires_in":"1h"}`)
	links := []linkAnswer{w.link(`{"order_id":"1"}`, rotated...), w.link(`{"order_id":"2"}`, expiring...)}
	links = append(links, linkAnswer{URL: w.by(cookie, 200, "POST", crewLinks, `{"order_id":"3"}`).URL})

	w.skew.Store(int64(2 * time.Hour))
	w.want(204, nil, "DELETE", "/v1/keys/"+id, "")
	w.want(204, nil, "DELETE", "/v1/members/"+member, "")
	for _, l := range links {
		_, secret, _ := strings.Cut(l.URL, "#")
		w.wantProblem(200, `"state":"open"`, "POST", "/v1/claims:read", `{"secret":"`+secret+`"}`)
	}
	w.wantKinds("member:"+member, "claim_link")
	w.want(200, nil, "POST", "/v1/claims", links[0].claimWith(ada))
}

func TestRevokingAStolenKeyEndsItsLinksAndOffersNewOnes(t *testing.T) {
	w := open(t, cluster{})
	id, key := w.key(`{"name":"shop","scopes":["orders:write"]}`)
	old := w.link(`{"order_id":"1","email":"ida@yard.example"}`, key...)
	w.link(`{"order_id":"no address"}`, key...)
	w.link(`{"order_id":"forged","email":"thief@yard.example"}`, key...)
	w.link(`{"order_id":"unpaid","email":"uwe@yard.example","paid_until":"2020-01-01T00:00:00Z"}`, key...)
	others := w.link(`{"order_id":"by somebody else"}`)

	byKey := `{"created_by":"key:` + id + `"}`
	w.want(204, nil, "DELETE", "/v1/keys/"+id, "")
	w.wantProblem(200, `"ended_claim_links":3`, "POST", "/v1/grants:revoke", byKey)
	w.want(409, nil, "POST", "/v1/claims", old.claimWith(ada))

	w.want(200, nil, "POST", crewLinks+":cancel", `{"order_id":"forged"}`)
	w.wantProblem(200, `{"emails":1,"links":2}`, "POST", "/v1/claim_links:reissue", byKey)
	w.wantProblem(200, `{"emails":0,"links":0}`, "POST", "/v1/claim_links:reissue", byKey)
	w.want(404, nil, "POST", "/v1/claims", old.claimWith(ada))
	if got := strings.Join(w.mailed(), " "); got != "ida@yard.example" || w.link(`{"order_id":"by somebody else"}`) != others {
		t.Errorf("emails for %q", got)
	}
}

func TestKeyOfAShopReachesOnlyOrders(t *testing.T) {
	w, _, _, _ := withOwners(t)
	for _, scope := range []string{"orders:write", "videos:write"} {
		_, key := w.key(`{"name":"shop","scopes":["` + scope + `"]}`)
		order := `{"order_id":"` + scope + `"`
		w.by(key, 200, "POST", crewLinks, order+`,"mail":"ida@yard.example","lasts_seconds":86400}`)
		w.by(key, 202, "POST", crewPath+":renew", order+`,"until":"`+time.Now().AddDate(1, 0, 0).UTC().Format(time.RFC3339)+`"}`)
		w.by(key, 200, "POST", crewLinks+":cancel", order+`}`)
	}

	_, key := w.key(`{"name":"shop","scopes":["orders:write"]}`)
	for _, call := range [][2]string{{"DELETE", "/v1/videos/film"}, {"PUT", "/v1/videos/film/gate"}, {"PUT", "/v1/videos/film/offer"},
		{"POST", crewPath + "/sales"}, {"POST", crewPath + ":setProfile"}, {"PATCH", crewPath + "/offer"}, {"GET", crewLinks}, {"GET", "/v1/videos"}} {
		w.by(key, 403, call[0], call[1], "")
	}
}

func TestErasingAWalletErasesItsNameAndOrder(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w := open(t, cluster{})
	made := w.link(`{"order_id":"lovelace@yard.example","name":"Ms Lovelace"}`)
	claimed := w.want(200, nil, "POST", "/v1/claims", made.claimWith(ada), "Authorization", "")
	mentions := func() (n int) {
		for _, path := range []string{crewLinks, crewPath + "/holders?q=" + ada, "/v1/audit", "/v1/grants"} {
			n += bytes.Count(w.want(200, nil, "GET", path, "").Bytes, []byte("ovelace"))
		}
		return n
	}
	if n := mentions(); n != 5 || bytes.Contains(claimed.Bytes, []byte("ovelace")) {
		t.Errorf("%d mentions, want name and order in both lists, and the address; the link shows %s", n, claimed.Bytes)
	}
	w.want(200, nil, "DELETE", "/v1/events?wallet="+ada, "")
	if again := w.link(`{"order_id":"lovelace@yard.example","name":"Ms Lovelace"}`); again.URL != made.URL {
		t.Errorf("the order got a second link: %+v", again)
	}
	if n := mentions(); n != 0 {
		t.Errorf("%d mentions after the erasure", n)
	}
}

func TestListGetsLinksAsCSV(t *testing.T) {
	w := open(t, cluster{})
	var out struct{ CSV string }
	w.want(200, &out, "POST", crewLinks+":import", "Order,Name\na;=1,=cmd()\n", "Content-Type", "text/csv")
	want := "\ufeffname,order_id,url,state,email,paid_until\r\n" +
		`"'=cmd()","a;'=1",` + w.link(`{"order_id":"a;=1"}`).URL + `,open,"",` + "\r\n"
	if out.CSV != want {
		t.Errorf("%q, want %q", out.CSV, want)
	}
	var many strings.Builder
	for i := range 9_999 {
		fmt.Fprintf(&many, "person%d@yard.example\n", i)
	}
	w.want(409, nil, "POST", crewLinks+":import", many.String()+"one@more.example", "Content-Type", "text/csv")
	w.want(200, &out, "POST", crewLinks+":import", many.String(), "Content-Type", "text/csv")
	if n := strings.Count(out.CSV, ",open,"); n != 9_999 {
		t.Errorf("%d links", n)
	}
}

func TestCancelledOrderSaysThatItsViewerCanStillWatch(t *testing.T) {
	t.Parallel() // the requests wait for transactions, which this origin never sends
	w := open(t, cluster{})
	w.want(200, nil, "POST", "/v1/claims", w.link(`{"order_id":"used"}`).claimWith(ada))
	const says = `"can_still_watch":true`
	if list := w.want(200, nil, "GET", crewLinks, "").Bytes; bytes.Contains(list, []byte(says)) {
		t.Errorf("before the cancellation: %s", list)
	}
	for id, want := range map[string]bool{"used": true, "fresh": false} {
		answer := w.want(200, nil, "POST", crewLinks+":cancel", `{"order_id":"`+id+`"}`).Bytes
		list := w.want(200, nil, "GET", crewLinks+"?q="+id+"&page_size=1", "").Bytes
		if bytes.Contains(answer, []byte(says)) != want || bytes.Contains(list, []byte(says)) != want {
			t.Errorf("%s: %s\n%s", id, answer, list)
		}
	}
}
