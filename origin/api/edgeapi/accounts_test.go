package edgeapi_test

import (
	"encoding/json"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

func TestOnlyOriginsExchangeAccounts(t *testing.T) {
	o := start(t)
	if _, _, err := o.accounts.Invite(t.Context(), account.AdminCaller(), "Ada", account.Editor, 0); err != nil {
		t.Fatal(err)
	}
	for role, want := range map[model.Role]int{model.EdgeRole: 403, model.WatcherRole: 403, model.OriginRole: 200} {
		a := resttest.Send(t, o.client(o.certs("other-"+model.NodeName(role), role)), "POST", o.url+"/accounts", `{"entries":[],"later":1}`)
		if a.StatusCode != want {
			t.Errorf("%s: %s %s", role, a.Status, a.Bytes)
		}
		var all account.Records
		if want == 200 && (json.Unmarshal(a.Bytes, &all) != nil || len(all.Entries) != 1 || all.Entries[0].Name != "Ada") {
			t.Errorf("%s", a.Bytes)
		}
	}
}
