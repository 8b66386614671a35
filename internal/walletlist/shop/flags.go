package shop

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Some shops have no column of statuses, but one column for each mishap, with a yes, a date or an amount in it.
var (
	refundHeading  = regexp.MustCompile(`refund|erstatt|rembours|reembols|rimbors|返金|退款`)
	disputeHeading = regexp.MustCompile(`dispute|charge ?back`)
	revokedHeading = regexp.MustCompile(`revoked|^(is )?free member$`)
	cancelHeading  = regexp.MustCompile(`^(is |subscription |order )?(cancell?ed|cancell?ation|storniert|gekündigt)( (at|on|date|am))?( utc)?$`)
	paidHeading    = regexp.MustCompile(`^(is |has )?(paid|active|bezahlt|aktiv|payé|pagado|pago)( (subscription|subscriber|member(ship)?))?$`)

	fullHeading = regexp.MustCompile(`\bfull(y)?\b`)
	wonHeading  = regexp.MustCompile(`\bwon\b`)
	// partHeading marks columns that never say that all the money went back.
	partHeading = regexp.MustCompile(`partial|teil|\b(fees?|tax(es)?|shipping|reason|policy|id|evidence|converted|refundable|buyer|net)\b`)
	// amountHeading marks a column in which 1 is a sum of money, not a yes.
	amountHeading = regexp.MustCompile(`amount|total|betrag|montant|importe|valor|額|额`)

	yes     = regexp.MustCompile(`(?i)^(1|y|x|yes|true|ja|wahr|oui|vrai|s[ií]|sim|verdadero|はい|是|✓|✔)$`)
	nothing = regexp.MustCompile(`(?i)^(|-+|–|—|0+([.,]0+)?|n|no|false|nein|falsch|non|faux|não|falso|いいえ|否|` +
		`none|null|nan|#?n/a|never|lifetime|unlimited|0000-00-00.*)$`)
	amount = regexp.MustCompile(`^[^\d(-]{0,4}([(-]?)[^\d]{0,4}(\d[\d., ']*?)(?:[.,](\d{1,2}))?[^\d]{0,5}$`)
)

func isNothing(cell string) bool { return nothing.MatchString(cell) }

type flagKind int

const (
	refundFlag flagKind = iota
	disputeFlag
	revokedFlag
	cancelFlag
	paidFlag
)

// flag is a column that says whether one thing has happened.
type flag struct {
	at   int
	kind flagKind
}

func (t *Table) findFlags() {
	// Gumroad sets "Refunded?" for partial refunds too, and "Fully Refunded?" for the others.
	hasFullRefunds := slices.ContainsFunc(t.plain, func(h string) bool {
		return refundHeading.MatchString(h) && fullHeading.MatchString(h)
	})
	// A date or a yes does not tell a partial refund from a full one, but an amount beside the price does.
	hasAmounts := t.total >= 0 && slices.ContainsFunc(t.plain, func(h string) bool {
		return refundHeading.MatchString(h) && amountHeading.MatchString(h) && !partHeading.MatchString(h)
	})
	for at, h := range t.plain {
		switch {
		case slices.Contains(t.statuses, at) || partHeading.MatchString(h) || at == t.Quantity:
		case refundHeading.MatchString(h):
			isSuperseded := hasFullRefunds || (hasAmounts && !amountHeading.MatchString(h))
			if !isSuperseded || fullHeading.MatchString(h) {
				t.flags = append(t.flags, flag{at, refundFlag})
			}
		case disputeHeading.MatchString(h) && wonHeading.MatchString(h):
			t.disputeWon = at
		case disputeHeading.MatchString(h):
			t.flags = append(t.flags, flag{at, disputeFlag})
		case revokedHeading.MatchString(h):
			t.flags = append(t.flags, flag{at, revokedFlag})
		case cancelHeading.MatchString(h):
			t.flags = append(t.flags, flag{at, cancelFlag})
		case paidHeading.MatchString(h):
			t.flags = append(t.flags, flag{at, paidFlag})
		}
	}
}

// verdictOfFlag returns Paid if a flag has nothing against a row.
func (t *Table) verdictOfFlag(f flag, r Row) Verdict {
	cell := r.cell(f.at)
	sum, isSum := amountOf(cell)
	isSet := !isNothing(cell) && (!isSum || sum != 0)
	switch {
	case f.kind == paidFlag:
		// A sum of 0 is a free ticket, and an empty cell says nothing.
		if !isSet && !isSum && cell != "" {
			return Unpaid
		}
		return Paid
	case !isSet:
		return Paid
	case f.kind == cancelFlag:
		return Ended
	case f.kind == disputeFlag && t.disputeIsWon(r):
		return Paid
	case f.kind == refundFlag && isSum && (!yes.MatchString(cell) || amountHeading.MatchString(t.plain[f.at])):
		return t.verdictOfRefund(max(sum, -sum), r)
	case f.kind == refundFlag && t.says(r, partial):
		return Paid
	}
	return Unpaid
}

var (
	partial = regexp.MustCompile(`(?i)partial|parcial|partiel|teil|一部|部分`)
	won     = regexp.MustCompile(`(?i)\bwon\b`)
)

// says reports whether one of a row's statuses matches.
func (t *Table) says(r Row, status *regexp.Regexp) bool {
	return slices.ContainsFunc(t.statuses, func(at int) bool { return status.MatchString(r.cell(at)) })
}

func (t *Table) disputeIsWon(r Row) bool {
	return yes.MatchString(r.cell(t.disputeWon)) || t.says(r, won)
}

// verdictOfRefund judges a refund by its share of the price.
func (t *Table) verdictOfRefund(refunded float64, r Row) Verdict {
	total, hasTotal := amountOf(r.cell(t.total))
	switch {
	case t.says(r, partial), hasTotal && refunded < total:
		return Paid
	case hasTotal:
		return Unpaid
	}
	return Unknown
}

// amountOf reads a sum of money with any currency sign and separators. One or two digits after the last separator are
// cents.
func amountOf(cell string) (float64, bool) {
	m := amount.FindStringSubmatch(cell)
	if m == nil || dottedDate.MatchString(cell) {
		return 0, false
	}
	whole := strings.NewReplacer(".", "", ",", "", " ", "", "'", "").Replace(m[2])
	sum, err := strconv.ParseFloat(whole+"."+m[3]+"0", 64)
	if m[1] != "" {
		sum = -sum
	}
	return sum, err == nil
}

// Items returns how many items a row is for; at least 1.
func (t *Table) Items(r Row) int {
	const most = 1_000_000
	n, _ := amountOf(r.cell(t.Quantity))
	return int(min(max(n, 1), most))
}
