package shop

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Verdict is what a status means for the buyer. A greater one outweighs a lesser.
type Verdict int

// The verdicts.
const (
	Paid    Verdict = iota
	Unknown         // a word that this package does not know
	Ended           // a subscription or an order is over; a period that was paid for still counts
	Unpaid          // the money never arrived, or went back
)

// The statuses of rows for which the shop has no word.
const (
	statusEmpty   = "(empty)"
	statusExpired = "expired"
	statusRefund  = "refund"
)

// vocabulary gives the verdicts of statuses, after words. The first match counts, so "not paid" precedes "paid".
var vocabulary = []struct {
	pattern *regexp.Regexp
	verdict Verdict
}{
	{anyOf(`part(ial|ially|ly)? refund(ed)?`, `refunded partial(ly)?`, `teilweise (rück|zurück)?erstattet`, `teilerstatt\pL+`,
		`partiellement rembours\pL+`, `rembours\pL+ partiellement`, `parcialmente reembolsad[oa]`, `reembolsad[oa] parcialmente`,
		`(not|no|non) (refund(ed)?|disputed?)`, `(dispute )?won`, `cancell?ed reversal`, `一部返金\pL*`, `部分退款`), Paid},
	{anyOf(`pending cancel(l?ation)?`, `non renewing`, `cancell?ing`), Paid}, // the period is still running
	{anyOf(`refund\pL*`, `charge(d)? ?back`, `disputed?`, `^lost$`, `revers(ed|al)`, `returned`, `void(ed)?`, `fraud\pL*`,
		`revoked`, `failed`, `failure`, `declined`, `denied`, `rejected`, `blocked`, `unpaid`, `(not|partially) paid`,
		`pending`, `awaiting( \pL+)? payment`, `on hold`, `incomplete`, `abandoned`, `draft`, `trash`, `deleted`, `requires \pL+`,
		`uncaptured`, `not attending`, `waitlist(ed)?`, `invited`, `free member`, `follower`, `past ?due`, `overdue`,
		`(rück|zurück)?erstatt\pL+`, `rückgabe`, `rückzahlung`, `rückbuchung`, `rücklastschrift`, `zurückgezahlt`, `fehlgeschlagen`, `abgelehnt`, `unbezahlt`,
		`nicht bezahlt`, `ausstehend`, `offen`, `wartestellung`, `abgebrochen`,
		`rembours\pL+`, `échou\pL+`, `refus[eé]e?`, `impayée?`, `non payée?`, `en attente`,
		`reembols\pL+`, `devuelt[oa]`, `estornad[oa]`, `fallid[oa]`, `falhou`, `rechazad[oa]`, `recusad[oa]`, `pendi?ente`,
		`no pagad[oa]`, `não pago`, `en espera`, `aguardando`, `atrasad[oa]`,
		`rimborsat[oa]`, `fallit[oa]`, `in attesa`, `terugbetaald`,
		`\pL*(返金|未払|未入金|入金待|失敗|退款|未支付|未付款|待付款|失败)\pL*`), Unpaid},
	{anyOf(`cancell?ed`, `former`, `expired`, `ended`, `inactive`, `not active`, `churned`, `lapsed`, `paused`, `suspended`,
		`deactivated`, `terminated`,
		`storniert`, `gekündigt`, `abgelaufen`, `beendet`, `inaktiv`, `pausiert`, `ehemalig\pL*`,
		`annul[eé]e?`, `résiliée?`, `expirée?`, `inactif`, `cancelad[oa]`, `anulad[oa]`, `caducad[oa]`, `expirad[oa]`, `vencid[oa]`,
		`inac?tiv[oa]`, `annullat[oa]`, `scadut[oa]`, `geannuleerd`, `\pL*(キャンセル|解約|期限切れ|取消|过期)\pL*`), Ended},
	{anyOf(`paid`, `completed?`, `processing`, `active`, `succe(eded|ss|ssful)`, `captured`, `settled`, `approved`, `confirmed`,
		`authori[sz]ed`, `trial(ing)?`, `on trial`, `comped`, `attending`, `checked in`, `fulfilled`, `shipped`, `delivered`,
		`bezahlt`, `abgeschlossen`, `fertiggestellt`, `in bearbeitung`, `aktiv`, `erfolgreich`,
		`payée?`, `terminée?`, `en cours`, `actif`, `pagad[oa]`, `pago`, `completad[oa]`, `completo`, `concluíd[oa]`, `procesando`,
		`processando`, `aprob?v?ad[oa]`, `ac?tiv[oa]`, `pagat[oa]`, `completat[oa]`, `betaald`,
		`\pL*(支払い?済|入金済|完了|已支付|已付款|已完成)\pL*`), Paid},
}

// anyOf matches whole words. RE2's \b knows only ASCII.
func anyOf(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`(^| )(` + strings.Join(patterns, "|") + `)( |$)`)
}

func verdictOf(status string) Verdict {
	plain := words(status)
	for _, v := range vocabulary {
		if v.pattern.MatchString(plain) {
			return v.verdict
		}
	}
	return Unknown
}

// findStatuses finds the columns that are headed like a status, or whose values mostly are statuses.
func (t *Table) findStatuses() {
	const longest = 3 // words; more make a remark
	isStatus := func(cell string) bool {
		isShort := !strings.ContainsAny(cell, "@/0123456789") && strings.Count(words(cell), " ") < longest
		return isShort && t.verdictOf(cell) != Unknown
	}
	for at, h := range t.plain {
		if at == t.Product || notPaymentHeading.MatchString(h) || notStatusHeading.MatchString(h) {
			continue
		}
		statuses, filled := t.count(at, isStatus)
		if (statusHeading.MatchString(h) && filled > 0) || 2*statuses > filled {
			t.statuses = append(t.statuses, at)
		} else if typeHeading.MatchString(h) && t.kind < 0 {
			t.kind = at
		}
	}
	if len(t.statuses) > 0 && statusHeading.MatchString(t.plain[t.statuses[0]]) {
		first := t.statuses[0]
		paid, _ := t.count(first, func(cell string) bool { return t.verdictOf(cell) == Paid })
		isAboutRefunds := refundHeading.MatchString(t.plain[first]) || disputeHeading.MatchString(t.plain[first])
		t.statusIsRequired = paid > 0 && !isAboutRefunds
	}
}

// notStatusHeading marks columns of free text, in which "Active" or "Lost" may be part of a name.
var notStatusHeading = regexp.MustCompile(`name|\b(company|city|street|title|variants?|tags?|coupon|discount|utm|source)\b`)

var refundKind = regexp.MustCompile(`(?i)refund|charge ?back|reversal|rückgabe|rückzahlung|erstattung|rembours|reembols|estorno`)

var (
	// refundedStatus matches a whole status, after words. "Refund requested" and an open dispute do not count.
	refundedStatus = regexp.MustCompile(`^((fully |payment |order )?refunded( in full)?|full refund|charged? ?back|dispute lost|lost dispute|` +
		`reversed|(vollständig )?(rück|zurück)?erstattet|zurückgezahlt|rückbuchung|remboursée?|reembolsad[oa]|estornad[oa]|rimborsat[oa]|` +
		`terugbetaald|返金済み?|已退款)$`)
	// undecidedHeading marks a column about refunds that may not have been paid.
	undecidedHeading = regexp.MustCompile(`request|pending|eligib|status|beantragt|anfrage|demand|solicit|申請|申请`)
)

// isRefunded reports whether a row certainly says that all its money went back.
func (t *Table) isRefunded(r Row) bool {
	byStatus := func(at int) bool { return refundedStatus.MatchString(words(r.cell(at))) }
	byFlag := func(f flag) bool {
		return f.kind == refundFlag && t.verdictOfFlag(f, r) == Unpaid && !undecidedHeading.MatchString(t.plain[f.at])
	}
	return !t.says(r, partial) && (slices.ContainsFunc(t.statuses, byStatus) || slices.ContainsFunc(t.flags, byFlag))
}

// Status is what the shop says about the payment of a row.
type Status struct {
	// Label is the shop's word, or the heading of a column that has only yes and no. It is empty if the shop says nothing.
	Label   string
	Verdict Verdict
	// Quote is the heading and the value that decided it.
	Quote string
	// PaidUntil is zero if the row has no such date, or if that has passed.
	PaidUntil time.Time
	// Reverses is set if the row is a refund of another row.
	Reverses bool
	// Refunded is set if all the money of the row's payment went back.
	Refunded bool
	// Amount is the sum that was paid or refunded; 0 if the row does not say.
	Amount float64
	// BadDate says why a date in the row was not read.
	BadDate string
}

// Status returns the worst thing that the shop says about a row.
func (t *Table) Status(r Row, now time.Time) Status {
	var out Status
	worsen := func(label string, v Verdict, at int) {
		if out.Label == "" || v > out.Verdict {
			out = Status{Label: label, Verdict: v, Quote: t.quote(r, at)}
		}
	}
	for i, at := range t.statuses {
		switch cell := r.cell(at); {
		case cell != "":
			// An unknown word beside "paid" is about something else.
			if v := t.verdictOf(cell); v != Unknown || i == 0 {
				worsen(cell, v, at)
			}
		case i == 0 && t.statusIsRequired:
			worsen(statusEmpty, Ended, at)
		}
	}
	for _, f := range t.flags {
		if v := t.verdictOfFlag(f, r); v != Paid {
			worsen(t.headings[f.at], v, f.at)
		}
	}
	// Payment providers list a refund as a row of its own.
	total, _ := amountOf(r.cell(t.total))
	switch kind := r.cell(t.kind); {
	case total < 0:
		out = Status{Label: statusRefund, Verdict: Unpaid, Quote: t.quote(r, t.total), Reverses: true}
	case refundKind.MatchString(kind):
		out = Status{Label: kind, Verdict: Unpaid, Quote: t.quote(r, t.kind), Reverses: true}
	}
	out = t.withPeriod(out, r, now)
	out.Refunded = out.Verdict == Unpaid && !out.Reverses && t.isRefunded(r)
	out.Amount = max(total, -total)
	return out
}

// verdictOf remembers verdicts, because a long list has only a few statuses.
func (t *Table) verdictOf(status string) Verdict {
	v, ok := t.verdicts[status]
	if !ok {
		v = verdictOf(status)
		t.verdicts[status] = v
	}
	return v
}

func (t *Table) quote(r Row, at int) string {
	if r.cell(at) == "" {
		return fmt.Sprintf("%.60s is empty", t.headings.cell(at))
	}
	return fmt.Sprintf(`%.60s is "%.60s"`, t.headings.cell(at), r.cell(at))
}

// withPeriod adds the end of the paid period to a status.
func (t *Table) withPeriod(s Status, r Row, now time.Time) Status {
	i := slices.IndexFunc(t.paidUntil, func(c dateColumn) bool { return !isNothing(r.cell(c.at)) })
	if i < 0 {
		// A date of the next charge remains after a subscription has ended, so it only counts for one that is running.
		for _, c := range t.nextCharge {
			if earliest, latest, ok := c.read(r); ok && earliest.Equal(latest) && latest.After(now) && s.Verdict < Ended {
				s.PaidUntil = latest
			}
		}
		return s
	}
	column := t.paidUntil[i]
	earliest, latest, ok := column.read(r)
	switch quote := t.quote(r, column.at); {
	case s.Verdict == Unpaid:
	case !ok:
		s.BadDate = quote + ", which is not a date such as 2027-01-31"
	case !latest.After(now) && s.Verdict != Ended:
		s = Status{Label: statusExpired, Verdict: Ended, Quote: quote + ", which has passed"}
	case !latest.After(now):
	case !earliest.Equal(latest):
		s.BadDate = quote + ", whose day and month cannot be told apart: write dates as 2027-01-31"
	case s.Verdict == Ended: // a member who cancels keeps the period that is paid for
		s = Status{Label: s.Label + ", but paid up", Verdict: Paid, Quote: s.Quote, PaidUntil: latest}
	default:
		s.PaidUntil = latest
	}
	return s
}
