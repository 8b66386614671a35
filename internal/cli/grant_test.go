package cli

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestRemovalPrintsWhatRemains(t *testing.T) {
	const list = "GET /v1/grants member:m1"
	const unknownMakers = ";GET /v1/grants ;GET /v1/grants "
	for _, c := range []struct {
		args, calls, out, errs string
	}{
		{args: "member remove m1", calls: list + ";DELETE /v1/members/m1 ;" + list + unknownMakers, out: "0xb0b", errs: "no recorded creator"},
		{args: "member remove m1 --json", calls: list + ";DELETE /v1/members/m1 ;" + list, out: `"remaining": [`, errs: "will stop working: webhook w1"},
		{args: "member set m1 --role analyst", calls: "PATCH /v1/members/m1 ;" + list, out: "webhook"},
		{args: "key end k1 --cascade", calls: "DELETE /v1/keys/k1 ;POST /v1/grants:revoke ;GET /v1/grants key:k1" + unknownMakers,
			out: "successor", errs: "claim links among them: 7"},
		{args: "grant adopt webhook w1", calls: "POST /v1/grants/webhook/w1:adopt ", out: "whsec_new\n"},
		{args: "grant reissue key:k1", calls: "POST /v1/claim_links:reissue ", out: "New links: 7"},
		{args: "grant list --created-by member:m1", calls: list, out: "film"},
		{args: "grant confirm sale s1", calls: "POST /v1/grants/sale/s1:confirm "},
		{args: "grant end preview p1", calls: "DELETE /v1/grants/preview/p1 "},
		{args: "webhook rotate-secret w1", calls: "POST /v1/webhooks/w1:rotateSecret ", out: "whsec_new\n"},
	} {
		calls := make(chan string, 8)
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			calls <- r.Method + " " + r.URL.Path + " " + r.URL.Query().Get("created_by")
			if r.Method == "DELETE" {
				w.WriteHeader(http.StatusNoContent)
			} else {
				fmt.Fprint(w, `{"id":"m1","secret":"whsec_new","grants":[{"kind":"webhook","id":"w1"},{"kind":"preview","video":"film"},
					{"kind":"sale","payee":"0xb0b"}],"ended":[{"kind":"key","name":"successor"}],"ended_count":1,"ended_claim_links":7,"links":7}`)
			}
		}, strings.Fields(c.args)...)
		var got []string
		for len(calls) > 0 {
			got = append(got, <-calls)
		}
		if code != 0 || strings.Join(got, ";") != c.calls || !strings.Contains(out, c.out) || !strings.Contains(errs, c.errs) {
			t.Errorf("%s: exit %d, calls %q\n%s%s", c.args, code, got, out, errs)
		}
	}
}

func TestRotateSecretCanExpireThePreviousOnes(t *testing.T) {
	code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); !strings.Contains(string(body), `"expire_previous":true`) {
			t.Errorf("body %s", body)
		}
		fmt.Fprint(w, `{"secret":"whsec_new"}`)
	}, "webhook", "rotate-secret", "w1", "--expire-previous")
	if code != 0 || out != "whsec_new\n" || !strings.Contains(errs, "stopped signing") {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
}
