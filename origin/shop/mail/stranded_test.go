package mail_test

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// strand puts the passes of some orders on a passkey, and changes the domain.
func (o *origin) strand(orders ...passes.Order) {
	key := passkeytest.New()
	for _, order := range orders {
		must(o.t, o.orders.Claims.Claim(order.Secret, passes.Recipient{Wallet: key.Account(), Passkey: passes.Credential{Key: key.Key}}))
	}

	records := o.cfg.DB.Bucket("pass_records") // there is no chain that would mint them
	must(o.t, records.ScanAll(func(key, value []byte) (bool, error) {
		return true, records.Put(key, bytes.ReplaceAll(value, []byte(`"waiting"`), []byte(`"done"`)))
	}))
	o.moveTo("new.example")
}

func (o *origin) moveTo(domain string) {
	o.orders = openOrders(o.t, o.cfg.DB, domain)
	o.cfg.Buyers = o.orders.Buyers
	o.restart()
}

func (o *origin) wantTold(want int) {
	o.t.Helper()
	if got, err := o.TellStranded(o.orders.Buyers.OnPasskeys(o.t.Context())); err != nil || got != want {
		o.t.Errorf("%d emails, want %d: %v", got, want, err)
	}
}

// tokens sends what waits, and returns the tokens in all emails so far.
func (o *origin) tokens() (all []string) {
	o.sendFor(time.Hour)
	for _, m := range o.box.Messages() {
		if _, rest, found := strings.Cut(m.Text, "/recover#"); found {
			all = append(all, strings.Fields(rest)[0])
		}
	}
	return all
}

func TestStrandedCustomerIsToldOnceForEachDomain(t *testing.T) {
	o := open(t, 100)
	o.strand(o.order("1", "ida@yard.example"), o.order("2", "IDA@yard.example"), o.order("3", ""), o.order("4", "stolen@yard.example"))
	_, err := o.orders.Orders.Replace(course, account.Maker{}, "4")
	must(t, err)

	o.wantTold(1)
	o.wantTold(0)
	tokens := o.tokens()
	if len(tokens) != 1 {
		t.Fatalf("%+v", o.box.Messages())
	}
	if all, err := o.orders.Buyers.Recoverable(tokens[0]); err != nil || len(all) != 2 {
		t.Errorf("the link moves %d passes: %v", len(all), err)
	}

	o.restart()
	o.wantTold(0)
	o.moveTo("third.example")
	o.wantTold(1)
}

func TestMailboxGetsStrandedPassOnlyWithConsent(t *testing.T) {
	o := open(t, 100)
	o.strand(o.order("1", "ida@yard.example"))

	must(t, o.AskForLinks("ida@yard.example", "network", ""))
	if got := o.tokens(); len(got) != 0 {
		t.Errorf("%d tokens before the team has asked, with recovery off", len(got))
	}

	o.wantTold(1)
	must(t, o.AskForLinks("ida@yard.example", "network", ""))
	if got := o.tokens(); len(got) != 2 {
		t.Errorf("%d tokens, want the team's and the one that she has asked for", len(got))
	}
}

func TestLinkForStrandedPassExpires(t *testing.T) {
	o := open(t, 100)
	o.strand(o.order("1", "ida@yard.example"))
	o.wantTold(1)
	token := o.tokens()[0]
	if text := o.box.Messages()[0].Text; !strings.Contains(text, "/recover\n") && !strings.Contains(text, "/recover\r\n") {
		t.Errorf("the email does not say where to get a new link: %s", text)
	}

	sent := time.Now()
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(sent.AddDate(0, 0, 6)))
		_, err := o.orders.Buyers.Recoverable(token)
		must(t, err)

		time.Sleep(48 * time.Hour)
		if _, err := o.orders.Buyers.Recoverable(token); err == nil {
			t.Error("the link works after eight days")
		}
	})
}
