package walletlist

import (
	"regexp"
	"slices"
	"strings"
)

// maxTitleRows is how many rows may precede the headings.
const maxTitleRows = 50

var (
	// walletWord occurs in the heading of a column of wallets.
	walletWord = regexp.MustCompile(`(?i)wallet|add?ress|holder|owner|direcci|billetera|cartera|carteira|endere|portefeuille|indirizzo|アドレス|ウォレット|地址|钱包|錢包|지갑|주소|адрес|кошел`)
	// aboutContract marks a title that names the contract whose holders follow.
	aboutContract = regexp.MustCompile(`(?i)\b(contra(ct|t|to)|collection|holders|snapshot)\b|^token\W+0x`)
	// otherPerson occurs in the heading of a column for the wallet of whoever invited.
	otherPerson = regexp.MustCompile(`(?i)invit|refer|friend|sponsor|einge?lad|empf[eo]hl|parrain|convid|紹介|邀请|推荐|추천|пригла`)
	// anExample marks a heading that shows what an address looks like.
	anExample = regexp.MustCompile(`(?i)(\be\.g\.|\bz\. ?B\.|\bexample:?)[ ,]+0x`)
)

// How surely a row is the headings. Within a rank, the row with more cells wins.
const (
	notHeadings = iota
	onlyText
	namesWallets
	namesColumn
)

// findHeadings returns the index of the row with the headings, or -1. The rows above it are titles.
// column is the heading that the caller asks for, if any.
func findHeadings(rows []row, column string) int {
	best, bestRank, bestWidth, least := -1, notHeadings, 0, onlyText
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		if len(r.hits) > 0 && !r.comment && !(anExample.MatchString(r.text) && walletWord.MatchString(r.text)) {
			if !aboutContract.MatchString(strings.Join(r.cells[:r.hits[0].cell+1], " ")) {
				break
			}
			least = namesWallets // otherwise this row is an entry
			continue
		}
		rank, width := rankOf(r, column)
		if rank >= least && (rank > bestRank || rank == bestRank && width > bestWidth) {
			best, bestRank, bestWidth = i, rank, width
		}
	}
	return best
}

// rankOf returns the rank of a row as headings, and the number of its cells that are not empty.
func rankOf(r row, column string) (rank, width int) {
	for _, cell := range r.cells {
		if cell != "" {
			width++
		}
	}
	switch {
	case column != "" && slices.ContainsFunc(r.cells, func(cell string) bool { return sameHeading(cell, column) }):
		return namesColumn, width
	case r.mistake() != "":
		return notHeadings, width
	case r.comment && (width < 2 || len(r.hits) > 0 || r.cells[0] != "#"):
		return notHeadings, width
	case walletWord.MatchString(r.text):
		return namesWallets, width
	case width < 2 || mistakeIn(r.cells...) != "": // a single word may be a person without a wallet
		return notHeadings, width
	}
	return onlyText, width
}

func sameHeading(a, b string) bool { return strings.EqualFold(oneLine(a), oneLine(b)) }

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
