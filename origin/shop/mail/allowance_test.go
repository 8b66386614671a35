package mail_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func (o *origin) mailBuyers(orders ...passes.Order) {
	_, err := o.SendLinks(orders, false)
	must(o.t, err)
}

func TestBuyersGoFirstAndUseTheReserve(t *testing.T) {
	o := open(t, 40)
	list, buyers := o.list("listed", 50), o.list("buyer", 4)
	o.mail(list...)
	o.skip(time.Second)
	o.mailBuyers(buyers[0])
	if h := o.Health(); h.Waiting != 51 || h.OverLimit != 15 {
		t.Errorf("%+v", h)
	}

	o.restart()
	if n := o.sendFor(time.Minute); n != 36 || o.box.Messages()[0].To[0] != buyers[0].Email {
		t.Errorf("%d arrived, the first for %s", n, o.box.Messages()[0].To)
	}

	// Requests for lost links leave half of the reserve.
	for _, order := range list[:10] {
		must(t, o.AskForLinks(order.Email, "network", ""))
	}
	if n := o.sendFor(time.Minute); n != 38 {
		t.Errorf("%d arrived", n)
	}

	o.mailBuyers(buyers[1], buyers[2])
	o.sendFor(time.Minute)
	o.want(buyers[1], mail.Sent, "")
	o.want(buyers[2], mail.Sent, "")

	o.mailBuyers(buyers[3])
	o.sendFor(time.Minute)
	o.want(buyers[3], mail.Waiting, "40 emails a day")
	if h := o.Health(); h.Waiting != 24 || h.OverLimit != 24 || h.Problem != "" {
		t.Errorf("%+v", h)
	}
}

func TestListedLinkGoesFirstOnceItsBuyerPays(t *testing.T) {
	o := open(t, 5)
	o.mail(o.list("early", 4)...)
	o.sendFor(time.Minute)

	late := o.order("late", "late@yard.example")
	o.mail(late)
	o.sendFor(time.Minute)
	o.want(late, mail.Waiting, "5 emails a day")

	o.mailBuyers(late)
	if n := o.sendFor(2 * day); n != 5 || o.StatusOf(late).At.Day() != 1 {
		t.Errorf("%d arrived: %+v", n, o.StatusOf(late))
	}
}
