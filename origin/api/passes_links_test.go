package api_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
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
		var got struct{ Detail string }
		w.want(200, &got, "POST", crewLinks+":cancel", `{"order_id":"`+id+`"}`)
		if strings.Contains(got.Detail, "no order with this id") != isUnknown {
			t.Errorf("%s: %q", id, got.Detail)
		}
	}
}

func TestUnusedLinksEndWithTheirMaker(t *testing.T) {
	w := open(t, cluster{})
	id, key := w.key(`{"name":"shop","scopes":["videos:write"]}`)
	old := w.link(`{"order_id":"1"}`, key...)
	w.want(204, nil, "DELETE", "/v1/keys/"+id, "")
	w.want(409, nil, "POST", "/v1/claims", old.claimWith(ada))
	if fresh := w.link(`{"order_id":"1"}`); fresh.State != "open" || fresh.URL == old.URL {
		t.Errorf("%+v", fresh)
	}
	w.want(404, nil, "POST", "/v1/claims", old.claimWith(ada))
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
