package cli

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

func TestRemovalPrintsWhatRemains(t *testing.T) {
	const list = "GET /v1/grants member:m1"
	for _, c := range []struct {
		args, calls, out string
		previousRelease  bool
	}{
		{args: "member remove m1", calls: "DELETE /v1/members/m1 ;" + list, out: "webhook"},
		{args: "member remove m1 --json", calls: "DELETE /v1/members/m1 ;" + list, out: `"remaining": [`},
		{args: "member remove m1", calls: "DELETE /v1/members/m1 ;" + list, previousRelease: true},
		{args: "member set m1 --role analyst", calls: "PATCH /v1/members/m1 ;" + list, out: "webhook"},
		{args: "key end k1 --cascade", calls: "DELETE /v1/keys/k1 ;POST /v1/grants:revoke ;GET /v1/grants key:k1", out: "successor"},
		{args: "grant list --created-by member:m1", calls: list, out: "webhook"},
		{args: "grant end preview p1", calls: "DELETE /v1/grants/preview/p1 "},
		{args: "webhook rotate-secret w1", calls: "POST /v1/webhooks/w1:rotateSecret ", out: "whsec_new\n"},
	} {
		calls := make(chan string, 8)
		code, out, errs := call(t, func(w http.ResponseWriter, r *http.Request) {
			calls <- r.Method + " " + r.URL.Path + " " + r.URL.Query().Get("created_by")
			switch {
			case r.Method == "DELETE":
				w.WriteHeader(http.StatusNoContent)
			case c.previousRelease:
				http.NotFound(w, r)
			default:
				fmt.Fprint(w, `{"id":"m1","secret":"whsec_new","grants":[{"kind":"webhook","id":"w1"}],"ended":[{"kind":"key","name":"successor"}],"ended_count":1}`)
			}
		}, strings.Fields(c.args)...)
		var got []string
		for len(calls) > 0 {
			got = append(got, <-calls)
		}
		if code != 0 || strings.Join(got, ";") != c.calls || !strings.Contains(out, c.out) {
			t.Errorf("%s: exit %d, calls %q\n%s%s", c.args, code, got, out, errs)
		}
	}
}
