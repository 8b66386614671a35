package walletlist_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/walletlist"
)

var today = time.Date(2026, 12, 30, 12, 0, 0, 0, time.UTC)

// The files have the shops' headings, or the part of them that matters, and made-up rows. Each line of want is an
// order or a note, after the number of its line in the file.
var exports = []struct {
	file    string
	options walletlist.OrderOptions
	want    string
}{
	{"gumroad.csv", walletlist.OrderOptions{}, `
0 notice: the buyers of all these products get a link, unless you choose some: "Yoga Course" (8), "Sticker Pack" (1)
2 518000101 | Ada | ada@a.example
3 518000102 | guest@a.example | guest@a.example
4 518000103 | Bo | bo@a.example
5 left_out: the same buyer as line 4, which gets the only link
6 left_out: Fully Refunded? is "1"
7 518000106 | Di | di@a.example
8 left_out: Disputed? is "1"
9 518000108 | Flo | flo@a.example
10 518000109 | friend@a.example | friend@a.example
11 518000110 | Hal | hal@a.example until 2027-01-10
12 left_out: Cancellation Date is "2026-11-20 10:00:00 UTC"
13 518000112 | Jo | jo@a.example
13 notice: a quantity of 3 gets one link, unless you ask for a link for every item
14 left_out: a row of totals`},
	{"shopify.csv", walletlist.OrderOptions{Products: []string{"yoga course"}}, `
2 left_out: another product: "Mat, blue"
4 ada@a.example | Ada | ada@a.example
5 left_out: another product: "Mat, blue"
6 left_out: Financial Status is "refunded"
7 cy@a.example | Cy | cy@a.example
8 left_out: Financial Status is "pending"
9 left_out: Cancelled at is "2026-11-03 09:00:00 +0100"
10 flo@a.example | Flo | flo@a.example
10 notice: a quantity of 2 gets one link, unless you ask for a link for every item
11 left_out: another product: "Mat, blue"`},
	{"shopify.csv", walletlist.OrderOptions{Products: []string{"yoga"}, EveryItem: true,
		Include: []string{"PENDING"}, Exclude: []string{"partially_refunded", "paied"}}, `
0 notice: no row has this status
2 left_out: another product: "Mat, blue"
4 ada@a.example | Ada | ada@a.example
5 left_out: another product: "Mat, blue"
6 left_out: Financial Status is "refunded"
7 left_out: Financial Status is "partially_refunded"
8 di@a.example | Di | di@a.example
9 left_out: Cancelled at is "2026-11-03 09:00:00 +0100"
10 flo@a.example | Flo | flo@a.example
10 flo@a.example/2 | Flo | flo@a.example
10 notice: the quantity of 2 adds up to 2 links for this order
11 left_out: another product: "Mat, blue"`},
	{"patreon.csv", walletlist.OrderOptions{}, `
2 ada@a.example | Ada | ada@a.example until 2027-01-15
3 left_out: Patron Status is "Former patron"
4 left_out: Patron Status is "Declined patron"
5 di@a.example | Di | di@a.example until 2027-01-05
6 left_out: Free Member is "Yes"
7 left_out: Last Charge Status is "Refunded"`},
	{"stripe.csv", walletlist.OrderOptions{}, `
2 left_out: Status is "Failed"
3 ada@a.example |  | ada@a.example
4 left_out: Status is "Refunded"
5 cy@a.example |  | cy@a.example
6 left_out: Dispute Status is "lost"
7 ed@a.example |  | ed@a.example
8 left_out: no order id, mail address or name in the column that is read`},
	{"woocommerce.csv", walletlist.OrderOptions{}, `
2 71 | Ada Ek | ada@a.example
3 72 | Bo Ek | bo@a.example
4 left_out: Order Status is "On hold"
5 left_out: Order Status is "Pending payment"
6 left_out: Order Status is "Cancelled"
7 left_out: Order Refund Amount is "49.00"
8 77 | Gus Ek | gus@a.example
8 notice: Order Status is "Goodwill", which may or may not mean paid: such rows get a link`},
	{"eventbrite.csv", walletlist.OrderOptions{}, `
2 9001 | Ada Ek | ada@a.example
3 bo@a.example | Bo Ek | bo@a.example
3 changed: line 2 has this id for another person, so the address is the id
4 left_out: Attendee Status is "Not Attending"`},
	{"paypal.csv", walletlist.OrderOptions{}, `
2 ann@a.example | Ann Ek | ann@a.example
3 other.ann@a.example | Ann Ek | other.ann@a.example
4 left_out: Status is "Refunded"
5 left_out: Gross is "-49.00"`},
	{"spreadsheet.csv", walletlist.OrderOptions{}, `
2 anne@a.example | Änne | anne@a.example until 2027-02-01
3 left_out: Zahlung is "erstattet"
4 left_out: Bezahlt bis is "30.11.2026", which has passed
5 di@a.example | Di | di@a.example until 2027-01-15`},
}

func readExport(t testing.TB, name string) []byte {
	t.Helper()
	file, err := os.ReadFile(filepath.Join("testdata", "exports", name))
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func readOrders(t *testing.T, file []byte, o walletlist.OrderOptions) walletlist.Orders {
	t.Helper()
	o.Now, o.Limit = today, 10_000
	got, err := walletlist.ReadOrders(file, o)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

// report has a line for each order and note.
func report(got walletlist.Orders) string {
	type line struct {
		number int
		text   string
	}
	var lines []line
	for _, o := range got.Orders {
		text := strings.Join([]string{o.ID, o.Name, o.Email}, " | ")
		if !o.PaidUntil.IsZero() {
			text += " until " + o.PaidUntil.Format(time.DateOnly)
		}
		lines = append(lines, line{o.Line, text})
	}
	for _, n := range got.Notes {
		lines = append(lines, line{n.Line, string(n.Kind) + ": " + n.Reason})
	}
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(a.number, b.number) })
	var out strings.Builder
	for _, l := range lines {
		fmt.Fprintf(&out, "\n%d %s", l.number, l.text)
	}
	return out.String()
}

func TestEveryRowOfAShopsExportGetsALinkOrAReason(t *testing.T) {
	for _, c := range exports {
		if got := report(readOrders(t, readExport(t, c.file), c.options)); got != c.want {
			t.Errorf("%s with %+v:%s\nwant:%s", c.file, c.options, got, c.want)
		}
	}
}

func TestOtherWaysToSayThatSomebodyHasNotPaid(t *testing.T) {
	// Only Ada has paid in each list.
	for name, list := range map[string]string{
		"a refund in a row of its own": "Type,Order ID,Email,Total\nSale,1,ada@a.example,9\nRefund,1,ada@a.example,2\n" +
			"Refund,2,bo@a.example,9\nSale,2,bo@a.example,9",
		"a negative sum":    "Bestell-ID;E-Mail;Bruttobetrag\nA1;ada@a.example;1.049,00 €\nA2;bo@a.example;49,00\nA2;bo@a.example;-49,00",
		"a second purchase": "Email,Status,Gross\nada@a.example,Completed,9\nada@a.example,Refunded,9\nada@a.example,Completed,-9",
		"words without gaps": "EmailAddress,PaymentState,PaidThrough\nada@a.example,PartiallyRefunded,2027-03-01\n" +
			"bo@a.example,ChargedBack,2027-03-01\ncy@a.example,Captured,2026-03-01",
		"free readers":      "email,active_subscription,email_disabled\nada@a.example,true,true\nbo@a.example,false,false",
		"an overdue period": "Email,Status,Current Period End\nada@a.example,canceled,2027-01-15\nbo@a.example,past_due,2027-01-15",
		"an empty status":   "Email,Status\nada@a.example,paid\nbo@a.example,",
		"a remark":          "Email,Notes\nada@a.example,\nbo@a.example,refunded",
		"only a remark":     "Email,Notes\nada@a.example,lost password",
	} {
		got := readOrders(t, []byte(list), walletlist.OrderOptions{})
		if len(got.Orders) != 1 || got.Orders[0].Email != "ada@a.example" {
			t.Errorf("%s:%s", name, report(got))
		}
	}
}

func TestRowsKeepTheIDsThatRelease04GaveThem(t *testing.T) {
	for file, want := range map[string]map[string][]string{
		"gumroad.csv": {"518000103": {"518000104"}},
		"paypal.csv":  {"ann@a.example": {"Ann Ek"}, "other.ann@a.example": {"Ann Ek"}},
	} {
		for _, o := range readOrders(t, readExport(t, file), walletlist.OrderOptions{}).Orders {
			if !slices.Equal(o.OtherIDs, want[o.ID]) {
				t.Errorf("%s: %s is also %q, want %q", file, o.ID, o.OtherIDs, want[o.ID])
			}
		}
	}
}

func TestChosenColumnGivesEachOfItsIDsALink(t *testing.T) {
	got := report(readOrders(t, readExport(t, "gumroad.csv"), walletlist.OrderOptions{Column: "order number"}))
	if !strings.Contains(got, "5 518000104 | Bo | BO@a.example\n5 notice: the same buyer as line 4 gets another link") {
		t.Error(got)
	}
}

func TestProductThatNoRowHasIsRefused(t *testing.T) {
	_, err := walletlist.ReadOrders(readExport(t, "gumroad.csv"), walletlist.OrderOptions{Products: []string{"Pilates"}, Limit: 50})
	if fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), `"Yoga Course" (11)`) {
		t.Error(err)
	}
	list := []byte("Email,Was\na@a.example,Yoga\nb@a.example,Mat")
	if got := readOrders(t, list, walletlist.OrderOptions{Products: []string{"yoga"}}); len(got.Orders) != 1 {
		t.Errorf("under an unknown heading:%s", report(got))
	}
}

func TestPaidPeriodsAreReadInEveryUsualForm(t *testing.T) {
	const endOfDay = "2027-02-01T23:59:59Z"
	for dates, want := range map[string]string{
		"2027-02-01":                endOfDay,
		"2027/2/1 08:00":            endOfDay,
		"2027年2月1日":                 endOfDay,
		"1.2.27":                    endOfDay,
		"01/02/2027|13/02/2027":     endOfDay,
		"2/1/2027 8:00 AM|2/13/27":  endOfDay,
		"Feb 1, 2027":               endOfDay,
		"1 February 2027":           endOfDay,
		"01-Feb-2027":               endOfDay,
		"46419":                     endOfDay,
		"2027-02-01T08:00:00.5Z":    "2027-02-01T08:00:00Z",
		"2027-02-01 09:00:00 +0100": "2027-02-01T08:00:00Z",
		"1801468800":                "2027-02-01T08:00:00Z",
		"01/02/2027":                "cannot be told apart",
		"01/02/2026":                "has passed",
		"2027-02-30":                "not a date",
		"soon":                      "not a date",
	} {
		list := "Email\tPaid until"
		for i, date := range strings.Split(dates, "|") {
			list += fmt.Sprintf("\np%d@a.example\t%s", i, date)
		}
		got := readOrders(t, []byte(list), walletlist.OrderOptions{})
		isRead := len(got.Notes) == 0 && got.Orders[0].PaidUntil.Format(time.RFC3339) == want
		if !isRead && (len(got.Notes) != 1 || !strings.Contains(got.Notes[0].Reason, want)) {
			t.Errorf("%s: %+v, %+v; want %s", dates, got.Orders, got.Notes, want)
		}
	}
}

func TestAmbiguousDateOfACancelledMemberIsSettledByOtherDatesOrNamed(t *testing.T) {
	for joined, want := range map[string]string{"13/01/2026": "until 2027-02-01", "01/01/2026": "cannot be told apart"} {
		list := "Email,Joined,Status,Paid until\nada@a.example," + joined + ",cancelled,01/02/2027"
		if got := report(readOrders(t, []byte(list), walletlist.OrderOptions{})); !strings.Contains(got, want) {
			t.Errorf("joined %s:%s", joined, got)
		}
	}
}

func TestEveryRefundOfALongListIsNamed(t *testing.T) {
	list := []byte("Email,Status\n")
	for i := range 3000 {
		list = fmt.Appendf(list, "p%d@a.example,%s\n", i, []string{"paid", "refunded"}[i%2])
	}
	got := readOrders(t, list, walletlist.OrderOptions{})
	if len(got.Orders) != 1500 || len(got.Notes) != 1500 || got.Notes[1499].Text != "p2999@a.example" {
		t.Errorf("%d orders, %d notes", len(got.Orders), len(got.Notes))
	}
}
