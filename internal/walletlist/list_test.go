package walletlist_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
)

// The examples of EIP-55.
const (
	ann = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"
	bob = "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359"
	cal = "0xdbF03B407c01E7cD3CBea99509d93f8DDDC8C6FB"
)

var (
	hash   = "0x" + strings.Repeat("ab", 32)
	fill   = strings.NewReplacer("$A", ann, "$B", bob, "$C", cal, "$a", strings.ToLower(ann), "$Z", "0x"+strings.Repeat("0", 40), "$H", hash)
	letter = strings.NewReplacer(ann, "A", bob, "B", cal, "C")
)

func read(t *testing.T, text, column string) walletlist.List {
	t.Helper()
	list, err := walletlist.Read(fill.Replace(text), column, 1_000)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

// taken returns each wallet as its letter and its line.
func taken(list walletlist.List) string {
	var out []string
	for _, w := range list.Wallets {
		out = append(out, fmt.Sprint(letter.Replace(w.Address), w.Line))
	}
	return strings.Join(out, " ")
}

// lists have, for each note, its line and the start of its reason.
var lists = []struct {
	name, text, column, wallets string
	leftOut                     int
	notes                       []string
}{
	{"plain", "$a\n\n $B \r\n", "", "A1 B3", 0, nil},
	{"old Mac lines, 0X, invisible characters", "\t$A\t\r\u00a00X" + bob[2:10] + "\u200b" + bob[10:], "", "A1 B2", 0, nil},
	{"full-width letters", "アン，０ｘ" + ann[2:], "", "A1", 0, nil},
	{"comments", "# crew\n$A # was $C\n#$C\n# Cal, $C\n$B#new", "", "A2 B5", 0, []string{"1 a comment", "2 in a comment", "3 a comment: remove", "4 a comment: remove"}},
	{"numbered rows", "#,Wallet\n#1,$A\n#2,$B\n3,$C", "", "A2 B3 C4", 0, []string{"0 rows that begin with #", "1 a heading"}},
	{"numbered rows by column", "Pass;Wallet\n#1;$A\n\"#2\";$B", "wallet", "A2 B3", 0, []string{"0 rows that begin with #", "1 a heading"}},
	{"tags and nicknames", "Tag,Wallet (0x...)\nann#77,$A\n0xBob,$B\n0xdead,$C", "", "A2 B3 C4", 0, []string{"1 a heading"}},
	{"an example in the heading", "Name,Wallet (e.g. $C)\nAnn,$A", "", "A2", 0, []string{"1 a heading"}},
	{"answers of several lines", "Why,Wallet\n\"I row,\n# and \"\"sail\"\"\",$A\nFun,$B", "", "A2 B4", 0, []string{"1 a heading"}},
	{"stray quotes", "Ann 5\" tall,$A\n\"Bob\"x,$B\nCal,$C\"", "", "A1 B2 C3", 0, nil},
	{"an unclosed quote", "\"Ann,$A\nBob,$B\nCal,$C", "", "A1 B2 C3", 0, nil},
	{"titles", "Wallets, 2027;;\n;;\nName;Wallet;Paid\nAnn;$A;1,5\nTotal;;1,5", "", "A4", 1, []string{"1 a title", "3 a heading", "5 no wallet address"}},
	{"a title by column", "sep=;\nCrew\nVon;An\n$C;$A", " AN", "A4", 0, []string{"0 the addresses in other columns (1)", "2 a title", "3 a heading"}},
	{"a title with the contract", "Contract,$C\nHolder,Quantity\n$A,1", "", "A3", 0, []string{"1 a title", "2 a heading"}},
	{"two lists joined", "Wallet\n$A\nWallet\n$B", "", "A2 B4", 0, []string{"1 a heading", "3 a heading"}},
	{"a name comes first", "mywallet.eth\n$A", "", "A2", 1, []string{"1 a name"}},
	{"names before the first address", "Name,Wallet\nCal,cal.base.eth\nOle,\nAnn,$A", "", "A4", 2, []string{"1 a heading", "2 a name", "3 no wallet address"}},
	{"mail addresses", "cal@example.org\n$C@mail.example\n$A", "", "A3", 2, []string{"1 a mail address", "2 a mail address"}},
	{"an empty cell beside a mail address", "Mail,Wallet\nole@example.org,\nann@example.org,$A", "", "A3", 1, []string{"1 a heading", "2 no wallet address"}},
	{"prefixes", "eth:$A\neip155:8453:$B\nethereum:$C@1", "", "A1 B2 C3", 0, []string{"1 the address was taken without", "2 the address was taken without", "3 the address was taken without"}},
	{"links", "https://etherscan.io/address/$A\nhttps://opensea.io/item/base/$C/1", "", "A1", 1, []string{"1 the address was taken from", "2 a link"}},
	{"a link beside the wallet", "$A,https://basescan.org/address/$C\n$B,https://basescan.org/address/$B", "", "A1 B2", 0, []string{"1 in a comment or a link"}},
	{"a message", "1. Ann <$A>\n- Bob: $B, thanks!\n@cal ($C)", "", "A1 B2 C3", 0, nil},
	{"one line", "$A, $B, cal.eth", "", "A1 B1", 1, []string{"1 a name"}},
	{"one line with spaces", "$A $B", "", "A1 B1", 0, nil},
	{"JSON", "[\n \"$A\",\n \"$B\"\n]", "", "A2 B3", 0, nil},
	{"JSON on one line", `["$A","$B"]`, "", "A1 B1", 0, nil},
	{"Markdown", "| Name | Wallet |\n|---|---|\n| Ann | `$A` |", "", "A3", 0, []string{"1 a heading"}},
	{"transfers", "Txhash,To\n$H,$A", "", "A2", 0, []string{"1 a heading"}},
	{"the same address twice in a row", "Wallet,Repeat it\n$A,$a", "", "A2", 0, []string{"1 a heading"}},
	{"a cell too far", "Name,Wallet,Note\nAnn,$A,\nBob,$B,\nCal,,$C", "", "A2 B3 C4", 0, []string{"1 a heading", "4 taken from column 3 (Note)"}},
	{"two in a cell", "Name,Wallet\nAnn,$A\nBob,$B or $C", "", "A2", 1, []string{"1 a heading", "3 several addresses"}},
	{"a column by number", "$C\t$A\n\t$B", "2", "A1 B2", 0, []string{"0 the addresses in other columns (1)"}},
	{"all columns", "$A,$B\n$C,$A", "all", "A1 B1 C2", 0, []string{"2 a duplicate of line 1"}},
	{"the zero address", "$Z\n$A", "", "A2", 1, []string{"1 the zero address"}},
	{"a wrong checksum", strings.Replace(bob, "fB", "Fb", 1) + "\n$A", "", "A2", 1, []string{"1 a typing mistake"}},
	{"broken addresses", bob[:41] + "\n0xfB69…d359\n" + bob[2:] + "\n" + bob[:41] + "O\n0x123\n$H\n$A", "", "A7", 6,
		[]string{"1 an address has 42 characters, and this has 41", "2 a shortened", "3 the 0x", "4 a typing mistake", "5 an address has 42", "6 a transaction hash"}},
	{"numbers of a spreadsheet", "1.2E+47\n5,17E+47\n$A", "", "A3", 2, []string{"1 a spreadsheet", "2 a spreadsheet"}},
	{"another chain", "$A\n" + strings.Repeat("7xKX", 11), "", "A1", 1, []string{"2 an address of another kind"}},
	{"names and broken addresses beside a wallet", "$A, cal.eth\n$B " + cal[:30], "", "A1 B2", 0,
		[]string{"1 beside the wallet of this line, a name", "2 beside the wallet of this line, an address has 42"}},
	{"no gap", "$A\n$B$C", "", "A1", 1, []string{"2 several addresses without a gap"}},
	{"code", "```js\n// $C\n$A\n```", "", "A3", 0, []string{"2 a comment: remove"}},
	{"a title with the token", "Token: $C\nAddress,Count\n$A,1", "", "A3", 0, []string{"1 a title", "2 a heading"}},
	{"an entry that reads like a title", "Ann,$A,early holders\nOle,no wallet,", "", "A1", 1, []string{"2 no wallet"}},
	{"nothing", " \n,,\n", "", "", 0, nil},
}

func TestWalletsAreTakenAndTheRestIsReported(t *testing.T) {
	for _, c := range lists {
		t.Run(c.name, func(t *testing.T) {
			list := read(t, c.text, c.column)
			same := taken(list) == c.wallets && list.LeftOut == c.leftOut && len(list.Notes) == len(c.notes) && !list.NeedsColumn
			for i := 0; same && i < len(c.notes); i++ {
				same = strings.HasPrefix(fmt.Sprint(list.Notes[i].Line, " ", list.Notes[i].Reason), c.notes[i])
			}
			if !same {
				t.Errorf("got %q, %d left out, %+v\nwant %q, %d left out, %q", taken(list), list.LeftOut, list.Notes, c.wallets, c.leftOut, c.notes)
			}
		})
	}
}

func TestSeveralColumnsWithAddressesNeedAChoice(t *testing.T) {
	for text, want := range map[string][]walletlist.Column{
		"Time,Yours,\"Invited\nby\"\n1,$A,$C\n2,$B,": {{Number: 2, Name: "Yours", Addresses: 2, First: ann}, {Number: 3, Name: "Invited by", Addresses: 1, First: cal}},
		"Yours,Referrer\n$A,\n,$C": {
			{Number: 1, Name: "Yours", Addresses: 1, First: ann}, {Number: 2, Name: "Referrer", Addresses: 1, First: cal},
		},
		"From;To\n$A;$B":                {{Number: 1, Name: "From", Addresses: 1, First: ann}, {Number: 2, Name: "To", Addresses: 1, First: bob}},
		"$A $B\n$C $B":                  {{Number: 1, Addresses: 2, First: ann}, {Number: 2, Addresses: 2, First: bob}},
		"Yours,Friend\n$A,\nbob.eth,$C": {{Number: 1, Name: "Yours", Addresses: 1, First: ann}, {Number: 2, Name: "Friend", Addresses: 1, First: cal}},
	} {
		if got := read(t, text, ""); !got.NeedsColumn || len(got.Wallets) > 0 || !reflect.DeepEqual(got.Columns, want) {
			t.Errorf("%q: %+v, want %+v", text, got, want)
		}
	}
}

func TestUnknownColumnsAndLargeListsAreRejected(t *testing.T) {
	for _, c := range []struct {
		text, column string
		kind         fault.Kind
		want         string
	}{
		{"Crew\nFrom,Name\n$A,Ann", "To", fault.Invalid, `no column "To", only From, Name`},
		{"$A,$B", "3", fault.Invalid, "by its number"},
		{"To,To\n$A,$B", "to", fault.Invalid, "columns 1 and 2"},
		{"$A\n$B\n$C", "", fault.TooLarge, "more than 2 wallets"},
		{strings.Repeat("a\n", 21), "", fault.TooLarge, "more than 20 lines"},
		{strings.Repeat("a,", 201), "", fault.TooLarge, "more than 200 cells"},
	} {
		if _, err := walletlist.Read(fill.Replace(c.text), c.column, 2); err == nil || fault.KindOf(err) != c.kind || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: %v, want %q", c.text, err, c.want)
		}
	}
}

func TestDuplicatesDoNotCrowdOutMistakes(t *testing.T) {
	list := read(t, strings.Repeat("$A\n", 300)+"bob.eth", "")
	if n := list.Notes[textfile.MaxNotes-1]; n.Line != 301 || n.Text != "bob.eth" || list.Summary() != "1 wallet, 299 duplicates, 1 left out" {
		t.Errorf("%s; %+v", list.Summary(), n)
	}
}

func TestNotesDoNotRepeatAPrivateKey(t *testing.T) {
	if got := read(t, "$A\nBob,$H", "").Notes; len(got) != 1 || got[0].Text != "Bob,0xabab…" {
		t.Errorf("%+v", got)
	}
}

func TestColumnsAreNamedInTheEncodingOfTheSpreadsheet(t *testing.T) {
	headings := map[string]string{
		"windows-1252": "Geldbörse", "windows-1251": "Кошелек", "shift_jis": "ウォレット", "utf-16le": "钱包",
	}
	for name, heading := range headings {
		e, _ := htmlindex.Get(name)
		file, _ := e.NewEncoder().String("No;" + heading + "\r\n$B;$A\r\n")
		text, err := textfile.TableText([]byte(file))
		if err != nil || taken(read(t, string(text), heading)) != "A2" {
			t.Errorf("%s: %q, %v", name, text, err)
		}
	}
}
