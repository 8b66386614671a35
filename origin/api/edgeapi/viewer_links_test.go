package edgeapi_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// links has one link for each wallet, until it is ended.
type links struct{ ended map[model.Wallet]bool }

func (l links) LinksOf(w model.Wallet) ([]model.ViewerLink, error) {
	if l.ended[w] {
		return []model.ViewerLink{}, nil
	}
	return []model.ViewerLink{{ID: "link", Site: "https://club.example", Account: w.String()}}, nil
}

func (l links) EndOf(_ context.Context, w model.Wallet, id model.LoginID) error {
	if id != "link" {
		return fault.New("test", fault.NotFound, "no link")
	}
	l.ended[w] = true
	return nil
}

func TestOnlyTheOwnerOfAWalletSeesItsLinks(t *testing.T) {
	o := start(t)
	edge, watcher := o.client(o.certs("edge-1", model.EdgeRole)), o.client(o.certs("watcher-1", model.WatcherRole))
	mine, other, atSite := signIn(t, "watch.example"), signIn(t, "watch.example"), signIn(t, "blog.example")
	body := func(w model.Wallet, login []byte, end model.LoginID) string {
		raw, err := json.Marshal(model.ViewerLinksQuery{Wallet: w, Login: login, End: end})
		must(t, err)
		return string(raw)
	}
	for name, c := range map[string]string{
		"another wallet's login": body(mine.wallet, other.login, ""), "no login": body(mine.wallet, nil, ""), "a login at another site": body(atSite.wallet, atSite.login, ""),
		"what an edge can make up": body(mine.wallet, mine.contractLogin(), "link"),
	} {
		if a := resttest.Send(t, edge, "POST", o.url+"/viewer_links", c); a.StatusCode != 403 {
			t.Errorf("%s: %s %s", name, a.Status, a.Bytes)
		}
	}
	if a := resttest.Send(t, watcher, "POST", o.url+"/viewer_links", body(mine.wallet, mine.login, "")); a.StatusCode != 403 {
		t.Errorf("a watcher: %s", a.Status)
	}
	if a := resttest.Send(t, edge, "POST", o.url+"/viewer_links", body(mine.wallet, mine.login, "")); a.StatusCode != 200 || !strings.Contains(string(a.Bytes), mine.wallet.String()) {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	if a := resttest.Send(t, edge, "POST", o.url+"/viewer_links", body(mine.wallet, mine.login, "link")); a.StatusCode != 200 || !strings.Contains(string(a.Bytes), `"links":[]`) {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
}
