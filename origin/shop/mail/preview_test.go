package mail_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const welcome, weHaveMoved = "Welcome to {pass}, <b>100%s</b>.", "We have moved.\n\nNothing changes for you."

func openWithOwnTexts(t *testing.T) *origin {
	o := open(t, 100)
	o.cfg.OwnTexts = func() model.EmailTexts {
		return model.EmailTexts{PurchaseEmailText: welcome, LinkEmailText: weHaveMoved}
	}
	o.restart()
	return o
}

func TestOwnTextsAreOnlyInConfirmationsAndInLinksThatTheCreatorSends(t *testing.T) {
	o := openWithOwnTexts(t)
	wantText := func(what, want string) {
		t.Helper()
		got := o.wantNext("en").Text
		for _, text := range []string{welcome, weHaveMoved} {
			if strings.Contains(got, text) != (text == want) {
				t.Errorf("%s: want only %q in:\n%s", what, want, got)
			}
		}
	}

	order := o.orderIn("", "1", "Ida")
	o.mail(order)
	wantText("a list", weHaveMoved)

	must(t, o.ConfirmPayment(order, mail.Payment{At: o.now, Amount: "79 EUR"}))
	wantText("a confirmation", welcome)

	must(t, o.AskForLinks("ida@yard.example", "network", ""))
	must(t, o.TakeRequests())
	wantText("lost links", "")

	o.codes(1, true)
	wantText("a code", "")

	replaced, err := o.orders.Orders.Replace(course, account.Maker{}, "1")
	must(t, err)
	_, err = o.SendLinks([]passes.Order{replaced}, true)
	must(t, err)
	wantText("a replaced link", "")
}

func TestPreviewIsTheRealEmailInEachLanguage(t *testing.T) {
	o := openWithOwnTexts(t)
	for _, language := range locale.All() {
		order := o.orderIn(language, string(language), "Alex")
		o.mail(order)
		sent := o.wantNext(string(language))

		preview, err := o.Preview("link", language)
		must(t, err)
		asSent := strings.NewReplacer("Sample Course", "Course", "#sample", "#"+order.Secret)
		if asSent.Replace(preview.Subject) != sent.Subject || asSent.Replace(preview.Text) != sent.Text {
			t.Errorf("the preview is\n%s\n%s\nand the email\n%s\n%s", preview.Subject, preview.Text, sent.Subject, sent.Text)
		}
	}
}

func TestPreviewNeedsNoServer(t *testing.T) {
	o := openWithOwnTexts(t)
	must(t, o.UseRelay(nil, 100))
	for sample, part := range map[string]string{"purchase": "single payment", "membership": "renews every month"} {
		preview, err := o.Preview(sample, "")
		must(t, err)
		if !strings.Contains(preview.Text, "Hello Alex,\n\n"+welcome) || !strings.Contains(preview.Text, part) {
			t.Errorf("%s:\n%s", sample, preview.Text)
		}
	}
}
