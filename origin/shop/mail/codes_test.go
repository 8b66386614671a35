package mail_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/shop/mail"
)

// codes sends as many as there is room for, up to n, and returns how many that is.
func (o *origin) codes(n int, isCustomer bool) (sent int) {
	for ; sent < n && o.HasRoomForCode(isCustomer); sent++ {
		o.SendCode(mail.Code{To: fmt.Sprintf("reader%d@yard.example", sent), Digits: "12345678", Link: "secret", IsCustomer: isCustomer})
	}
	return sent
}

func TestCodeGoesFirstAndIsNeverStored(t *testing.T) {
	o := open(t, 100)
	o.mail(o.list("list", 30)...)
	o.codes(1, false)
	o.sendFor(time.Minute)

	m := o.box.Messages()[0]
	if m.Subject != "12345678 is your code for Yard" || !strings.Contains(m.Text, "\nhttps://yard.example/account#secret\n") {
		t.Errorf("%+v", m)
	}
	must(t, o.cfg.DB.Bucket("mail_outbox").Scan(nil, nil, func(key, value []byte) (bool, error) {
		if row := string(key) + string(value); strings.Contains(row, "12345678") || strings.Contains(row, "reader") {
			t.Errorf("the outbox has %s", row)
		}
		return true, nil
	}))
}

func TestCodesToStrangersLeaveCustomersTheirShare(t *testing.T) {
	o := open(t, 20)
	if o.codes(2, true); o.AreCodesDelayed() || o.codes(100, false) != 8 {
		t.Fatal("want half of the day for all codes")
	}
	o.sendFor(time.Minute)
	o.restart()

	if !o.AreCodesDelayed() || !o.Health().LacksCodes || o.codes(100, false) != 0 || o.codes(100, true) != 10 {
		t.Fatalf("%+v", o.Health())
	}
	if got := o.sendFor(24 * time.Hour); got != 20 || o.AreCodesDelayed() {
		t.Errorf("%d emails", got)
	}
}

func TestListLeavesRoomForNewCustomersCodes(t *testing.T) {
	o := open(t, 40)
	o.mail(o.list("list", 50)...)
	o.sendFor(time.Hour)

	if got := o.codes(100, false); got != 2 {
		t.Errorf("%d codes", got)
	}
}

func TestCodeIsDroppedOnceNobodyWaitsForIt(t *testing.T) {
	o := open(t, 100)
	o.answer("421 4.3.2 closing")
	o.codes(3, true)
	o.sendFor(2 * time.Hour)

	o.answer("")
	if got := o.sendFor(time.Hour); got != 0 || o.Health().Waiting != 0 {
		t.Errorf("%d emails, %+v", got, o.Health())
	}
}
