package mail_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/demo/mailbox"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/passkeydomain"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

var course = model.Address{1}

// origin has real orders, and an outbox that a test drives by its own clock.
type origin struct {
	*mail.Outbox
	t      *testing.T
	cfg    mail.Config
	orders *passes.Service
	box    *mailbox.Mailbox
	now    time.Time
	reply  atomic.Pointer[func(to string) string] // an empty reply accepts the recipient
	tries  atomic.Int32
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// noChain is enough for a service that is not run.
type noChain struct{ passes.Payer }

func (noChain) States(context.Context, model.Address, ...string) ([]model.PassState, model.BlockRef, error) {
	return nil, model.BlockRef{}, context.DeadlineExceeded
}

func openOrders(t *testing.T, db *kv.DB, domain string) *passes.Service {
	orders, err := passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{1: noChain{}}, Chains: []model.ChainID{1},
		Ledger: new(sponsor.Ledger), Limits: sponsor.NewLimits(1, 1), Store: db.Bucket("passes"), Records: db.Bucket("pass_records"),
		Labels: label.NewStore(db), Key: []byte("key"), Tell: func(context.Context, ...model.Event) error { return nil }, Log: zap.NewNop(),
		PasskeyDomain: passkeydomain.Config{Store: db.Bucket("passkey_domains"), Current: domain}})
	must(t, err)
	return orders
}

func open(t *testing.T, dailyLimit int) *origin {
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	must(t, db.Bucket("passes").Put(course[:], fmt.Appendf(nil, `{"contract":%q,"chain":1,"name":"Course","state":"done"}`, course)))
	o := &origin{t: t, now: time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)}
	o.orders = openOrders(t, db, "yard.example")
	o.answer("")
	o.box = mailbox.New(mailbox.Config{Recipient: func(to string) error {
		o.tries.Add(1)
		if reply := (*o.reply.Load())(to); reply != "" {
			return mailbox.Reply(reply)
		}
		return nil
	}})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	go func() { _ = o.box.Serve(l) }()
	t.Cleanup(func() { o.box.Close(); _ = l.Close() })
	server, err := relay.New(conf.Origin{Mail: conf.Mail{Server: "smtp://" + l.Addr().String(), From: "passes@yard.example"}})
	must(t, err)
	o.cfg = mail.Config{DB: db, Relay: server, DailyLimit: dailyLimit, Buyers: o.orders.Buyers,
		Membership: func(passes.Order) *model.Membership { return nil },
		Brand:      func() brand.Brand { return brand.Brand{Name: "Yard"} }, PublicURL: "https://yard.example",
		Now: func() time.Time { return o.now }, Log: zap.NewNop()}
	o.restart()
	return o
}

// answer sets the server's reply to all recipients.
func (o *origin) answer(reply string) { o.answerTo("", reply) }

// answerTo sets the server's reply to the addresses with a prefix. It accepts the others.
func (o *origin) answerTo(prefix, reply string) {
	o.answerWith(func(to string) string {
		if strings.HasPrefix(to, prefix) {
			return reply
		}
		return ""
	})
}

func (o *origin) answerWith(reply func(to string) string) { o.reply.Store(&reply) }

// list makes orders whose ids and addresses begin with a prefix.
func (o *origin) list(prefix string, n int) (all []passes.Order) {
	for i := range n {
		all = append(all, o.order(fmt.Sprint(prefix, i), fmt.Sprintf("%s%d@yard.example", prefix, i)))
	}
	return all
}

func (o *origin) restart() {
	var err error
	o.Outbox, err = mail.Open(o.cfg)
	must(o.t, err)
}

func (o *origin) order(id, address string) passes.Order {
	made, err := o.orders.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: id, Email: address})
	must(o.t, err)
	return made[0]
}

func (o *origin) mail(orders ...passes.Order) int {
	n, err := o.SendList(orders)
	must(o.t, err)
	return n
}

// sendFor lets time pass, and returns how many messages have arrived in all.
func (o *origin) sendFor(d time.Duration) int {
	must(o.t, o.TakeRequests())
	end := o.now.Add(d)
	for next := o.SendDue(o.t.Context()); !next.IsZero() && next.Before(end); next = o.SendDue(o.t.Context()) {
		o.now = next
	}
	o.now = end
	return len(o.box.Messages())
}

func (o *origin) want(order passes.Order, state mail.State, detail string) {
	o.t.Helper()
	if got := o.StatusOf(order); got == nil || got.State != state || !strings.Contains(got.Detail, detail) {
		o.t.Errorf("order %s: %+v, want %s (%s)", order.ID, got, state, detail)
	}
}

func TestLinkIsSentOnceAndNeverStored(t *testing.T) {
	o := open(t, 100)
	order := o.order("1001", "ida@yard.example")
	o.order("uwe@yard.example", "") // nobody asks for this one
	o.mail(order, order)
	o.restart()
	if o.mail(order) != 0 || o.sendFor(time.Hour) != 1 || o.mail(order) != 0 {
		t.Fatalf("%+v", o.box.Messages())
	}
	o.want(order, mail.Sent, "")
	if m := o.box.Messages()[0]; m.From != "Yard <passes@yard.example>" || !strings.Contains(m.Text, "\nhttps://yard.example/claim#"+order.Secret+"\n") {
		t.Errorf("%+v", m)
	}
	must(t, o.cfg.DB.Bucket("mail_outbox").Scan(nil, nil, func(key, value []byte) (bool, error) {
		if row := string(key) + string(value); strings.Contains(row, order.Secret) || strings.Contains(row, "ida") {
			t.Errorf("the outbox has %s", row)
		}
		return true, nil
	}))
	if corrected := o.order("1001", "ida@yards.example"); o.StatusOf(corrected) != nil || o.mail(corrected) != 1 {
		t.Error("a corrected address gets no email")
	}
}

func TestChangedOrdersSendNothing(t *testing.T) {
	o := open(t, 100)
	var all []passes.Order
	for _, id := range []string{"cancelled", "replaced", "readdressed", "erased"} {
		all = append(all, o.order(id, id+"@yard.example"))
	}
	o.mail(all...)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := o.orders.Orders.Cancel(ended, course, "cancelled")
	must(t, err)
	_, err = o.orders.Orders.Replace(course, account.Maker{}, "replaced")
	must(t, err)
	o.order("readdressed", "other@yard.example")
	must(t, o.orders.Buyers.EraseOrder(course, all[3].Token))
	for _, address := range []string{"cancelled@yard.example", "replaced@yard.example", "erased@yard.example", "nobody@yard.example"} {
		must(t, o.AskForLinks(address, "network", ""))
	}
	if o.sendFor(time.Hour) != 0 {
		t.Errorf("%+v", o.box.Messages())
	}
	o.want(all[0], mail.Skipped, "cancelled")
}

func TestDeferredRecipientIsRetriedForThreeDays(t *testing.T) {
	o := open(t, 100)
	first, second := o.order("1", "ida@yard.example"), o.order("2", "uwe@yard.example")
	o.answer("452 4.2.2 later")
	o.mail(first)
	o.sendFor(time.Hour)
	o.mail(second)
	o.sendFor(48 * time.Hour)

	o.restart()
	o.sendFor(22 * time.Hour)
	o.want(first, mail.Waiting, "later")
	o.wantProblem("")
	o.sendFor(119 * time.Minute)
	o.want(first, mail.Refused, "three days")

	o.answer("")
	if o.sendFor(2*time.Hour) != 1 || o.tries.Load() > 300 {
		t.Errorf("%d arrived after %d attempts", len(o.box.Messages()), o.tries.Load())
	}
	o.want(second, mail.Sent, "")
}

func TestDailyLimitDelaysAListButNotABuyer(t *testing.T) {
	o := open(t, 10)
	var all []passes.Order
	for i := range 40 {
		all = append(all, o.order(fmt.Sprint(i), fmt.Sprintf("buyer%d@yard.example", i)))
	}
	o.mail(all...)
	o.sendFor(time.Hour)
	o.restart()
	must(t, o.AskForLinks("BUYER39@yard.example", "network", ""))
	if n := o.sendFor(time.Hour); n != 10 || o.box.Messages()[9].Subject != "Your links for Yard" {
		t.Errorf("%d messages on the first day", n)
	}
	if n := o.sendFor(4 * 24 * time.Hour); n != 41 {
		t.Errorf("%d messages after five days", n)
	}
}

func TestNobodyCanFloodAMailbox(t *testing.T) {
	o := open(t, 100)
	o.order("1", "ida@yard.example")
	o.order("2", "Ida@yard.example")
	for i := range 200 {
		must(t, o.AskForLinks("ida@yard.example", fmt.Sprint("network", i), ""))
		if n := o.sendFor(10 * time.Second); i < 6 && n != 1 {
			t.Fatalf("%d messages within a minute", n)
		}
		o.restart()
	}
	if all := o.box.Messages(); len(all) != 5 || strings.Count(all[0].Text, "/claim#") != 2 || strings.Contains(all[0].Text, "/recover#") {
		t.Errorf("%+v", all)
	}
	for _, address := range []string{"ida@yard.example", "nobody@yard.example"} {
		for i := range 31 {
			if err := o.AskForLinks(address, address, ""); (fault.KindOf(err) == fault.TooMany) != (i == 30) {
				t.Errorf("request %d for %s: %v", i, address, err)
			}
		}
	}
}

// Whoever may change the address of an order need not be allowed to read its name.
func TestANewMailboxDoesNotLearnTheName(t *testing.T) {
	link := func(o *origin, n passes.NewOrder) passes.Order {
		n.ID = "1001"
		made, err := o.orders.Orders.Links(course, account.Maker{}, n)
		must(t, err)
		return made[0]
	}

	const other = "other@yard.example"
	for name, c := range map[string]struct {
		change   func(*origin)
		greeting string
	}{
		"same address":  {func(o *origin) { o.order("1001", "Ida@yard.example") }, "Hello Ida,"},
		"with the name": {func(o *origin) { link(o, passes.NewOrder{Name: "Ida", Email: other}) }, "Hello Ida,"},
		"repeated":      {func(o *origin) { o.order("1001", other) }, "Hello,"},
		"emailed": {func(o *origin) {
			_, err := o.orders.Buyers.TrustMailbox(course, account.Maker{}, "1001", other)
			must(t, err)
		}, "Hello,"},
		"issued again": {func(o *origin) {
			_, err := o.orders.Orders.Cancel(t.Context(), course, "1001")
			must(t, err)
			link(o, passes.NewOrder{Email: other, Again: true})
		}, "Hello,"},
	} {
		o := open(t, 100)
		link(o, passes.NewOrder{Name: "Ida", Email: "ida@yard.example"})
		c.change(o)

		o.mail(o.order("1001", ""))
		if o.sendFor(time.Hour) != 1 || !strings.HasPrefix(o.box.Messages()[0].Text, c.greeting) {
			t.Errorf("%s: %+v", name, o.box.Messages())
		}
	}
}
