package walletlist_test

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
)

var (
	otherCells  = []string{"", "Ann", "0xAnn", "ann#12", "Müller; J.", "1,5", "a\tb", "two\nlines", `say "hi"`, "1/5/2027 10:02", "a | b", "山田"}
	wrongWallet = []string{"ann.eth", "ann@example.org", "0x12ab…34cd", "1.2E+47", "0x123456", "none", "0x" + strings.Repeat("0", 40)}
)

// Whatever a spreadsheet has around the wallets, exactly they are taken, and each other row is reported.
func TestNoWalletVanishesFromATable(t *testing.T) {
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		var text strings.Builder
		w := csv.NewWriter(&text)
		w.Comma, w.UseCRLF = rune(",;\t|"[random.IntN(4)]), random.IntN(2) == 0
		width := 1 + random.IntN(4)
		at := random.IntN(width)
		write := func(wallet string, others []string) (line int) {
			line = 1 + strings.Count(text.String(), "\n")
			row := make([]string, width)
			for i := range row {
				row[i] = others[random.IntN(len(others))]
			}
			row[at] = wallet
			_ = w.Write(row) // a Builder cannot fail
			w.Flush()
			return line
		}
		if random.IntN(3) == 0 {
			write("Crew of 2027", []string{""})
		}
		if random.IntN(3) > 0 {
			write("Wallet", []string{"Name", "Why?"})
		}
		var want []walletlist.Wallet
		var reported []int
		for n := range 1 + random.IntN(12) {
			address := evm.Checksum([20]byte{0xab, 0xcd, byte(seed), byte(n)})
			switch k := random.IntN(8); {
			case k == 0:
				reported = append(reported, write(wrongWallet[random.IntN(len(wrongWallet))], otherCells))
			case k == 1 && len(want) > 0:
				reported = append(reported, write(want[0].Address, otherCells))
			default:
				written := []string{address, strings.ToLower(address), " " + address + " ", "base:" + address}[random.IntN(4)]
				want = append(want, walletlist.Wallet{Address: address, Line: write(written, otherCells)})
			}
		}
		got := read(t, text.String(), "")
		same := func(a, b walletlist.Wallet) bool { return a.Address == b.Address && a.Line == b.Line }
		if !slices.EqualFunc(got.Wallets, want, same) {
			t.Fatalf("seed %d:\n%s\ngot  %v\nwant %v", seed, &text, got.Wallets, want)
		}
		for _, line := range reported {
			if !slices.ContainsFunc(got.Notes, func(n textfile.Note) bool { return n.Line == line && n.Kind == textfile.NoteLeftOut }) {
				t.Fatalf("seed %d: line %d is not reported:\n%s\n%+v", seed, line, &text, got.Notes)
			}
		}
	}
}

// In any text, a line with an address yields a wallet or a note, and what was taken reads back the same.
func FuzzRead(f *testing.F) {
	for _, c := range lists {
		f.Add(fill.Replace(c.text), c.column)
	}
	f.Fuzz(func(t *testing.T, text, column string) {
		list, err := walletlist.Read(text, column, 1_000)
		if err != nil || list.NeedsColumn {
			return
		}
		var plain strings.Builder
		seen := map[int]bool{}
		for _, w := range list.Wallets {
			seen[w.Line] = true
			fmt.Fprintln(&plain, w.Address)
		}
		if again := read(t, plain.String(), ""); len(again.Wallets) != len(list.Wallets) || len(again.Notes) > 0 {
			t.Errorf("%+v reads back as %+v", list, again)
		}
		if strings.ContainsAny(text, "\"\r\u2028") || len(list.Notes) > textfile.MaxNotes {
			return // its lines are not its rows, or some notes are only counted
		}
		for _, n := range list.Notes {
			seen[n.Line] = true
		}
		for i, line := range strings.Split(text, "\n") {
			if strings.Contains(line, "0x") && !seen[i+1] {
				t.Errorf("line %d vanished: %+v", i+1, list)
			}
		}
	})
}
