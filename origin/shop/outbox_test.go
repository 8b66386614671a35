package shop_test

import (
	"slices"
	"sync"

	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// outbox records what the shop asks to be sent, including repetitions. It outlasts restarts and restores.
type outbox struct {
	mu       sync.Mutex // guards the rest
	isOff    bool
	payments []mail.Payment
	news     []mail.News
	toTeam   []string
}

func (o *outbox) with(fn func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	fn()
}

func (o *outbox) IsOn() (isOn bool) {
	o.with(func() { isOn = !o.isOff })
	return isOn
}

func (o *outbox) ConfirmPayment(_ passes.Order, p mail.Payment) error {
	o.with(func() { o.payments = append(o.payments, p) })
	return nil
}

func (o *outbox) SendNews(_ passes.Order, n mail.News) error {
	o.with(func() { o.news = append(o.news, n) })
	return nil
}

func (o *outbox) TellTeam(_, subject, text string) error {
	o.with(func() { o.toTeam = append(o.toTeam, subject+"\n"+text) })
	return nil
}

func (o *outbox) newsOf(p purchase, kind mail.NewsKind) (out []mail.News) {
	o.with(func() { out = slices.Clone(o.news) })
	return slices.DeleteFunc(out, func(n mail.News) bool { return n.Order != p.id || n.Kind != kind })
}

func (w *world) wantNews(p purchase, kind mail.NewsKind, want int) {
	w.t.Helper()
	if got := w.outbox.newsOf(p, kind); len(got) != want {
		w.t.Errorf("%d emails %q, want %d: %v", len(got), kind, want, got)
	}
}

// confirmationOf returns zero if none was sent.
func (w *world) confirmationOf(p purchase) (out mail.Payment) {
	w.outbox.with(func() {
		for _, one := range w.outbox.payments {
			if one.Order == p.id {
				out = one
			}
		}
	})
	return out
}
