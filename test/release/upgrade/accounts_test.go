package upgrade

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const nina = "nina@yard.example"

// openShop upgrades only the origin of a release, which then sells one lesson by card to email accounts.
func openShop(t *testing.T, was string) *school {
	now := drill(t)
	t.Parallel() // it mostly waits for nodes to start
	older := start(t, release(t, was), now)
	s := &school{team: &team{site: older}, t: t, api: older.Creator(t)}
	s.run(t, "origin-1", now)
	s.startServices()

	s.pass = s.Passes(t, "create", "Skiff Course", "--email-login", "on")
	s.AwaitPasses(t, `"state": ?"done"`, "list", "--json")
	s.lesson = s.VideoCommand(t, "upload", s.film(t, "lesson.mp4", 30), "--wait")
	gate := fmt.Sprintf(`{"erc721":{"chain":%d,"contract":%q},"confirmations":{"%[1]d":0}}`, s.ChainID, s.pass)
	wait.Eventually(t, "the watcher sees the pass", func(ctx context.Context) error {
		return s.api.Call(ctx, http.MethodPut, "/v1/videos/"+s.lesson+"/gate", json.RawMessage(gate), nil)
	})
	s.VideoCommand(t, "publish", s.lesson)

	s.call(http.MethodPut, "/v1/cards", map[string]string{"key": fakestripe.Key}, nil)
	s.onceSale = s.create("/v1/passes/"+s.pass+"/card_sales", map[string]any{"price": "90 EUR"})
	return s
}

// buyByEmail signs Nina in and pays by card. It returns her device and the id of her order.
func (s *school) buyByEmail() (_ harness.Device, order string) {
	phone := s.SignInByEmail(s.t, nina)
	var checkout struct{ URL, Secret string }
	wait.Eventually(s.t, "a checkout", func(ctx context.Context) error {
		return phone.Post(ctx, "/v1/checkouts", map[string]string{"sale": s.onceSale, "deliver": "email"}, http.StatusOK, &checkout)
	})
	s.must(s.stripe.Pay(checkout.URL, fakestripe.Buyer{Name: "Nina Voss", Email: nina}))
	s.AwaitPasses(s.t, `claimed.*sent`, "orders", s.pass)

	order, _, _ = strings.Cut(checkout.Secret, ".")
	return phone, order
}

func (s *school) watchOn(d harness.Device, edge string) harness.Session {
	s.t.Helper()
	return s.AwaitPlayback(s.t, edge, s.LoginWith(s.t, edge, d), s.lesson)
}

func (s *school) awaitStop(session harness.Session) {
	s.t.Helper()
	wait.Eventually(s.t, "the session is stopped", func(ctx context.Context) error {
		a, err := s.Get(ctx, session.HLS)
		if err == nil && (a.Status < http.StatusBadRequest || a.Status >= http.StatusInternalServerError) {
			err = fmt.Errorf("status %d", a.Status)
		}
		return err
	})
}

// awaitText waits until the origin's answer for a path has a text.
func (s *school) awaitText(path, text string) {
	s.t.Helper()
	wait.Eventually(s.t, path+" has "+text, func(ctx context.Context) error {
		var answer json.RawMessage
		err := s.api.Call(ctx, http.MethodGet, path, nil, &answer)
		if err == nil && !strings.Contains(string(answer), text) {
			err = fmt.Errorf("%s", answer)
		}
		return err
	})
}

func (s *school) awaitPassInAccount(d harness.Device) {
	s.t.Helper()
	s.awaitText("/v1/customers/"+strings.ToLower(d.Wallet), `"in_account":true`)
}

func TestEmailAccountWorksAtOlderEdges(t *testing.T) {
	s := openShop(t, from())
	phone, _ := s.buyByEmail()
	laptop := s.SignInByEmail(t, nina)
	token := s.LoginWith(t, s.Edges[0], phone)
	onPhone := s.AwaitPlayback(t, s.Edges[0], token, s.lesson)
	onLaptop := s.watchOn(laptop, s.Edges[1])

	s.must(laptop.Post(t.Context(), "/v1/account:signOutAll", struct{}{}, http.StatusNoContent, nil))
	s.awaitStop(onPhone)
	s.awaitStop(onLaptop)
	if _, err := s.Open(t, s.Edges[0], token, s.lesson); viewer.Status(err) != http.StatusUnauthorized {
		t.Errorf("a new session with the old login: %v", err)
	}
}

func TestEmailAccountOutlastsARestoreAndAnErasure(t *testing.T) {
	s := openShop(t, "0.5")
	s.upgradeAll(t) // older edges keep no positions
	s.command("backup", "create", "--config", s.originConfig())
	phone, _ := s.buyByEmail()

	s.restore()
	if a := phone.Account(t); a.Email != "" {
		t.Fatalf("the backup is not from before her purchase: %+v", a)
	}
	laptop := s.SignInByEmail(t, nina)
	session := s.watchOn(laptop, s.Edges[0])
	s.awaitPassInAccount(laptop)
	s.awaitText("/v1/passes/"+s.pass+"/claim_links", nina)

	stop := map[string]float64{"position_seconds": 5}
	s.must(s.Viewer().Call(t.Context(), http.MethodPut, session.Position, "", stop, http.StatusNoContent, nil))
	wait.Until(t, "the origin has her position", func() bool { return s.positions(laptop) == 1 })

	s.command("event", "erase", laptop.Wallet)
	s.awaitStop(session)
	if a := laptop.Account(t); a.Email != "" {
		t.Errorf("her device after the erasure: %+v", a)
	}
	for _, path := range []string{"/v1/passes/" + s.pass + "/claim_links", "/v1/customers", "/v1/card_orders", "/v1/events", "/v1/audit"} {
		var answer json.RawMessage
		s.call(http.MethodGet, path, nil, &answer)
		if strings.Contains(strings.ToLower(string(answer)), "nina") {
			t.Errorf("%s after the erasure: %s", path, answer)
		}
	}

	tablet := s.SignInByEmail(t, nina)
	if devices, positions := len(tablet.Account(t).Devices), s.positions(tablet); devices != 1 || positions != 0 {
		t.Errorf("%d devices and %d positions after the erasure", devices, positions)
	}
	s.watchOn(tablet, s.Edges[0])
}

// positions counts those of an account, at the edge that has not seen them written.
func (s *school) positions(d harness.Device) int {
	s.t.Helper()
	var out struct{ Positions []struct{} }
	token := s.LoginWith(s.t, s.Edges[1], d)
	s.must(s.Viewer().Call(s.t.Context(), http.MethodGet, s.Edges[1]+"/v1/library/positions", token, nil, http.StatusOK, &out))
	return len(out.Positions)
}

func TestEmailAccountOutlastsARollback(t *testing.T) {
	s := openShop(t, "0.5")
	phone, order := s.buyByEmail()
	s.Passes(t, "link", s.pass, "1042", "--mail", "uwe@yard.example", "--deliver", "email")
	s.AwaitPasses(t, `(?m)^1042.*claimed.*sent$`, "orders", s.pass)
	token := s.LoginWith(t, s.Edges[0], phone)

	s.run(t, "origin-1", s.was)
	s.AwaitPlayback(t, s.Edges[0], token, s.lesson)
	s.must(s.Claim(t, s.Passes(t, "replace", s.pass, "1042"), s.nobody.Address))
	s.AwaitSession(t, s.nobody, s.lesson)

	s.run(t, "origin-1", s.now)
	s.watchOn(phone, s.Edges[0])
	s.awaitPassInAccount(phone)
	s.AwaitPasses(t, order+`.* claimed`, "orders", s.pass)
	s.AwaitPasses(t, `"email_login": ?"on"`, "list", "--json")
	s.AwaitSession(t, s.nobody, s.lesson)
}
