// Package shop interprets the tables that shops and membership sites export: who bought what, how many, until when,
// and whether the payment stands. It has no list of shops. It goes by the words of the headings and by the values below
// them, and reports a status that it does not know instead of guessing.
//
// Splitting the file into cells, and deciding who gets a link, are left to package walletlist.
package shop

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	// sampleRows is how many rows decide what a column contains.
	sampleRows = 1000
	// maxDateColumns limits the columns of dates that are read, because each costs a pass over the table.
	maxDateColumns = 8
)

// Headings are matched after words has normalized them.
var (
	emailHeading = regexp.MustCompile(`mail|courriel|correo|メール|邮箱`)
	emailWord    = regexp.MustCompile(`\b(e ?)?mail(\b|add?ress)|courriel|correo|メール|邮箱`) // but not the name Ismail
	// A gift goes to its recipient, and a ticket to its attendee.
	recipientHeading = regexp.MustCompile(`giftee|recipient|attendee|teilnehmer`)
	sellerHeading    = regexp.MustCompile(
		`affiliate|seller|merchant|vendor|organi[sz]er|referr|receiver|coach|staff|^to\b|^empfänger|verkäufer`)

	statusHeading = regexp.MustCompile(`status|statut|situa[cç]|ステータス|状態|状況|状态`)
	// typeHeading marks a column that tells sales from refunds, in an export that has a row for each.
	typeHeading = regexp.MustCompile(`^((transaction|event|order|record) )?(type|kind)$|typ$|^art$|^tipo$`)
	// notPaymentHeading marks columns whose values look like statuses, but say nothing about the payment.
	notPaymentHeading = regexp.MustCompile(`fulfil|shipping|shipment|deliver|versand|liefer|livraison|env[ií]o|配送|発送|` +
		`marketing|newsletter|mail|sms|consent|\btax|\bvat\b|cvc|avs|\bzip\b|address|\bcard\b|check ?in|payout|kyc|risk|review`)

	productHeadings = []*regexp.Regexp{ // the best first
		regexp.MustCompile(`^(line ?)?(item|product|course|offer|plan|tier|membership|ticket|event|listing|package|bundle|pricing plan|subscription)( ?s)?` +
			`( (name|title|type|level|tier|purchased|ordered|in cart))?$`),
		regexp.MustCompile(`^((nom du|nombre del|nome do) )?(produkt|artikel|kurs|produit|article|producto|produto|` +
			`prodotto|curso|tarif)(name|bezeichnung)?$|^(商品|产品)(名|名称)?$`),
		regexp.MustCompile(`^(variant name|level|description|beschreibung)$`),
	}
	quantityHeading = regexp.MustCompile(
		`\b(quantity|qty|menge|anzahl|stückzahl|cantidad|quantidade)\b|quantit[éà]|数量|^(seats|items sold|num(ber)? of items.*)$`)
	totalHeading = regexp.MustCompile(
		`^((order|grand|gross|final|sale) )?(total|amount|gross|price|(brutto|gesamt)?betrag|brutto|gesamt|summe|montant|importe)` +
			`( (amount|gross|paid|usd|eur))?$`)

	paidUntilHeading = regexp.MustCompile(`\b(paid|valid|active|access) (until|through|thru|till|to)\b|expir(es|y|ation|e)\b|` +
		`\b(period|subscription|membership|access) ends?\b|^ends? (date|at|on)\b|` +
		`(bezahlt|gültig) bis|ablaufdatum|enddatum|jusqu|date de fin|(válido|pagado) hasta|vencimiento|válido até|有効期限|到期`)
	nextChargeHeading = regexp.MustCompile(`^next (charge|payment|billing|renewal|bill)\b|\brenews\b|^renewal date|^nächste (zahlung|abbuchung)`)
	// otherExpiry marks dates that are not the end of what was paid for.
	otherExpiry = regexp.MustCompile(`\b(card|trial|coupon|discount|link|download|event)\b`)

	camelCase = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	email     = regexp.MustCompile(`^[^@\s\p{Cc}<>]+@[^@\s\p{Cc}<>]+\.\pL+$`)
)

// IsEmail reports whether a text is an email address.
func IsEmail(text string) bool { return strings.Contains(text, "@") && email.MatchString(text) }

// words returns a text in lower case, with one space between its words and without punctuation.
func words(text string) string {
	isGap := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(camelCase.ReplaceAllString(text, "$1 $2")), isGap), " ")
}

// IsHeading reports whether a cell is the heading of a column that this package reads.
func IsHeading(cell string) bool {
	const longest = 4 // words; more make a title or a sentence
	h := words(cell)
	if strings.Contains(cell, "@") || strings.Count(h, " ") >= longest {
		return false
	}
	known := slices.Concat(productHeadings, []*regexp.Regexp{emailWord, statusHeading, quantityHeading, paidUntilHeading})
	return slices.ContainsFunc(known, func(r *regexp.Regexp) bool { return r.MatchString(h) })
}

// Row is the cells of a row.
type Row []string

func (r Row) cell(at int) string {
	if at < 0 || at >= len(r) {
		return ""
	}
	return r[at]
}

// Table says which columns of an export mean what. Columns count from 0, and a missing one is -1. It is not safe for
// concurrent use.
type Table struct {
	Product  int
	Quantity int

	headings Row
	plain    []string // the headings after words
	sample   []Row

	emails     []int // the best first
	statuses   []int
	flags      []flag
	total      int
	kind       int // of the transaction
	disputeWon int
	paidUntil  []dateColumn
	nextCharge []dateColumn
	// statusIsRequired is set if the first column of statuses marks the paid rows, so that an empty cell is not paid.
	statusIsRequired bool
	verdicts         map[string]Verdict
}

// NewTable examines the headings of an export and the rows below them.
func NewTable(headings Row, rows []Row) *Table {
	t := &Table{Product: -1, kind: -1, disputeWon: -1, headings: headings, verdicts: map[string]Verdict{}}
	t.sample = rows[:min(len(rows), sampleRows)]
	for _, h := range headings {
		t.plain = append(t.plain, words(h))
	}
	for _, h := range productHeadings {
		if t.Product < 0 {
			t.Product = t.firstFilled(h)
		}
	}
	t.Quantity, t.total = t.firstFilled(quantityHeading), t.firstFilled(totalHeading)
	t.findEmails()
	t.findStatuses()
	t.findFlags()
	for at, h := range t.plain {
		switch {
		case otherExpiry.MatchString(h), len(t.paidUntil)+len(t.nextCharge) == maxDateColumns:
		case paidUntilHeading.MatchString(h):
			t.paidUntil = append(t.paidUntil, newDateColumn(at, rows))
		case nextChargeHeading.MatchString(h):
			t.nextCharge = append(t.nextCharge, newDateColumn(at, rows))
		}
	}
	return t
}

// firstFilled returns the first column with such a heading that is not empty.
func (t *Table) firstFilled(heading *regexp.Regexp) int {
	for at, h := range t.plain {
		if !heading.MatchString(h) {
			continue
		}
		if slices.ContainsFunc(t.sample, func(r Row) bool { return r.cell(at) != "" }) {
			return at
		}
	}
	return -1
}

// count returns how many cells of a column pass a test, and how many are not empty.
func (t *Table) count(at int, test func(string) bool) (passed, filled int) {
	for _, r := range t.sample {
		if cell := r.cell(at); cell != "" {
			filled++
			if test(cell) {
				passed++
			}
		}
	}
	return passed, filled
}

// findEmails orders the columns of buyers' addresses: recipients first, then the fullest. Gumroad has one column for
// the purchase, and one for the buyer's account that is empty for guests.
func (t *Table) findEmails() {
	rank := map[int]int{}
	for at, h := range t.plain {
		addresses, filled := t.count(at, IsEmail)
		isNamed := emailHeading.MatchString(h)
		isRecipient := isNamed && recipientHeading.MatchString(h)
		switch {
		case sellerHeading.MatchString(h) && !isRecipient:
			continue
		case isRecipient && (addresses > 0 || filled == 0):
			rank[at] = 3 * sampleRows
		case isNamed && addresses > 0:
			rank[at] = sampleRows + addresses
		case 2*addresses > filled:
			rank[at] = addresses
		default:
			continue
		}
		t.emails = append(t.emails, at)
	}
	slices.SortStableFunc(t.emails, func(a, b int) int { return rank[b] - rank[a] })
}

// Email returns the address that a row's link should go to, and whether that is somebody other than the buyer.
func (t *Table) Email(r Row) (address string, isGift bool) {
	for _, at := range t.emails {
		if IsEmail(r.cell(at)) {
			return r.cell(at), strings.Contains(t.plain[at], "gift")
		}
	}
	return "", false
}

// EmailColumn returns the first column of buyers' addresses that is not for gifts, or -1.
func (t *Table) EmailColumn() int {
	for _, at := range t.emails {
		if !strings.Contains(t.plain[at], "gift") {
			return at
		}
	}
	return -1
}
