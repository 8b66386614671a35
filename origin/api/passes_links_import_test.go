package api_test

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/textfile"
)

// importList returns the rows of the file with the links, by email address, and the notes.
func (w *origin) importList(path, list string) (rows map[string][]string, notes string) {
	w.t.Helper()
	var out struct {
		CSV   string
		Notes []textfile.Note
	}
	w.want(200, &out, "POST", path, list, "Content-Type", "text/csv")
	all, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(out.CSV, "\ufeff"))).ReadAll()
	must(w.t, err)
	rows = map[string][]string{}
	for _, row := range all[min(1, len(all)):] {
		rows[row[4]] = row
	}
	return rows, fmt.Sprint(out.Notes)
}

func (w *origin) countOrders() int { return w.countOrdersAt(crewLinks) }

func (w *origin) countOrdersAt(links string) (n int) {
	var list struct{ Counts map[string]int }
	w.want(200, &list, "GET", links, "")
	for _, count := range list.Counts {
		n += count
	}
	return n
}

const (
	crewImport = crewLinks + ":import"
	urlColumn  = 2
)

func TestListThatRelease04ImportedMakesNoSecondLink(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w := open(t, cluster{})
	// That release made a link for every row, and kept an address only where the buyer had an account.
	old := map[string]linkAnswer{}
	for id, name := range map[string]string{"1": "", "2": "bo@yard.example", "3": "", "4": ""} {
		old[id] = w.link(fmt.Sprintf(`{"order_id":%q,"name":%q}`, id, name))
	}
	w.want(200, nil, "POST", "/v1/claims", old["3"].claimWith(ada))
	const headings = "Order Number,Purchase Email,Buyer Email,Fully Refunded?\n"
	rows, notes := w.importList(crewImport, headings+
		"1,guest@yard.example,,0\n2,bo@yard.example,bo@yard.example,0\n3,bo@yard.example,,0\n4,gone@yard.example,,1\n")
	if len(rows) != 2 || rows["guest@yard.example"][urlColumn] != old["1"].URL || rows["bo@yard.example"][urlColumn] != old["3"].URL {
		t.Errorf("%q", rows)
	}
	if !strings.Contains(notes, "4, gone@yard.example refunded, so the import cancels") {
		t.Errorf("the refund is not pointed out: %s", notes)
	}
	// The next month's export has only new charges.
	rows, _ = w.importList(crewImport, headings+"5,Guest@yard.example,,0\n")
	if rows["Guest@yard.example"][urlColumn] != old["1"].URL || w.countOrders() != len(old) {
		t.Errorf("%q, %d orders", rows, w.countOrders())
	}
}

func TestLinksStayWithTheirPeopleInALaterExport(t *testing.T) {
	w := open(t, cluster{})
	first, _ := w.importList(crewImport, "Order,Email\n1,ada@yard.example\n1,bo@yard.example\n2,cy@yard.exampel\n")
	second, _ := w.importList(crewImport, "Order,Email\n1,new@yard.example\n1,bo@yard.example\n1,ada@yard.example\n2,cy@yard.example\n")
	for before, after := range map[string]string{
		"ada@yard.example": "ada@yard.example", "bo@yard.example": "bo@yard.example", "cy@yard.exampel": "cy@yard.example",
	} {
		if first[before][urlColumn] != second[after][urlColumn] {
			t.Errorf("%q became %q", first[before], second[after])
		}
	}
	if n := w.countOrders(); n != 4 || len(second) != 4 {
		t.Errorf("%d orders: %q", n, second)
	}
}

func TestCancelledOrderStaysCancelledUntilItsBuyerOrdersAgain(t *testing.T) {
	t.Parallel() // the cancellation waits for a transaction
	w := open(t, cluster{})
	const paid = "Order,Email,Status\n1,ada@yard.example,paid\n"
	w.importList(crewImport, paid)
	w.want(200, nil, "POST", crewLinks+":cancel", `{"order_id":"1"}`)
	if rows, notes := w.importList(crewImport, paid); rows["ada@yard.example"][3] != "cancelled" || !strings.Contains(notes, "was cancelled") {
		t.Errorf("%q, %s", rows, notes)
	}
	rows, _ := w.importList(crewImport, "Order,Email,Status\n1,ada@yard.example,refunded\n9,ada@yard.example,paid\n")
	if row := rows["ada@yard.example"]; row[1] != "'9" || row[3] != "open" {
		t.Errorf("%q", row)
	}
}

func TestErasingCoversTheAddressesThatAListBrought(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w := open(t, cluster{})
	const list = "Order,Name,Email,Quantity\n1,Ada,lovelace@yard.example,2\n"
	w.importList(crewImport+"?every_item=true", list)
	mentions := func() int { return bytes.Count(w.want(200, nil, "GET", crewLinks, "").Bytes, []byte("lovelace")) }
	if n := mentions(); n != 2 {
		t.Errorf("%d links have the address", n)
	}
	w.want(200, nil, "POST", "/v1/claims", w.link(`{"order_id":"1"}`).claimWith(ada))
	w.want(200, nil, "DELETE", "/v1/events?wallet="+ada, "")
	w.importList(crewImport+"?every_item=true", list)
	if n := mentions(); n != 0 || w.countOrders() != 2 {
		t.Errorf("%d mentions in %d orders after the erasure", n, w.countOrders())
	}
}

func TestDryRunMakesNoLinkAndSaysThatPassesDoNotExpire(t *testing.T) {
	w := open(t, cluster{})
	list := "Email,Paid until\nada@yard.example," + time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	const permanent = clonedPath + "/claim_links"
	rows, notes := w.importList(permanent+":import?dry_run=true", list)
	if len(rows)+w.countOrdersAt(permanent) != 0 || !strings.Contains(notes, "never expire") {
		t.Errorf("%q, %s", rows, notes)
	}
	w.want(400, nil, "POST", crewImport+"?renew=perhaps", list, "Content-Type", "text/csv")
	w.want(400, nil, "POST", crewLinks, `{"order_id":"1","email":"a@yard.example\nBcc: b@yard.example"}`)
}

func TestPassIsRenewedByItsOrder(t *testing.T) {
	t.Parallel() // the claim waits for a transaction
	w := open(t, cluster{})
	made := w.link(`{"order_id":"1042","email":"ada@yard.example"}`)
	const byAddress = `{"order_id":"ada@yard.example","lasts_seconds":60}`
	w.want(409, nil, "POST", crewPath+":renew", byAddress)
	w.want(200, nil, "POST", "/v1/claims", made.claimWith(ada))
	w.want(202, nil, "POST", crewPath+":renew", byAddress)
	w.want(202, nil, "POST", crewPath+":renew", `{"order_id":"1042","lasts_seconds":60}`)
	w.want(404, nil, "POST", crewPath+":renew", `{"order_id":"1043","lasts_seconds":60}`)
	w.want(400, nil, "POST", crewPath+":renew", `{"order_id":"1042","token_id":"1"}`)
}

func TestListSaysThatAMemberByCardGetsNoPassFromIt(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	order := w.buy(`{"price":"9 EUR","every":"month"}`)

	_, notes := w.importList(crewImport+"?lasts_seconds=3153600000", "order id\n"+order+"\n")
	if !strings.Contains(notes, "stop the membership's renewals") {
		t.Errorf("notes: %s", notes)
	}
}

func TestListGivesItsPassesTheValidityThatIsAskedFor(t *testing.T) {
	w := open(t, cluster{})
	w.link(`{"order_id":"ada@yard.example","lasts_seconds":60}`)
	w.want(400, nil, "POST", crewImport+"?lasts_seconds=forever", "bo@yard.example", "Content-Type", "text/csv")
	w.want(400, nil, "POST", crewImport+"?lasts_seconds=3153600001", "bo@yard.example", "Content-Type", "text/csv")
	// The preview, the import and its repetition all point out the earlier link, and no other.
	for _, dryRun := range []string{"true", "false", "false"} {
		_, notes := w.importList(crewImport+"?lasts_seconds=3153600000&dry_run="+dryRun, "ada@yard.example\nbo@yard.example\n")
		if strings.Count(notes, "keeps its validity") != 1 || !strings.Contains(notes, "ada@yard.example") {
			t.Errorf("dry_run=%s: %s", dryRun, notes)
		}
	}
	for order, want := range map[string]int64{"ada@yard.example": 60, "bo@yard.example": 3_153_600_000} {
		var got struct {
			Lasts int64 `json:"lasts_seconds"`
		}
		w.want(200, &got, "POST", crewLinks, fmt.Sprintf(`{"order_id":%q}`, order))
		if got.Lasts != want {
			t.Errorf("the pass of %s lasts %d s, want %d", order, got.Lasts, want)
		}
	}
}

func TestImportSaysThatAReplacedLinkKeepsItsAddress(t *testing.T) {
	w := open(t, cluster{})
	w.importList(crewImport, "order id,email\n1,ada@yard.example\n2,bo@yard.example\n3,cy@yard.example\n")
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"1"}`)
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"2"}`)
	_, notes := w.importList(crewImport, "order id,email\n1,ada@new.example\n2,BO@yard.example\n3,cy@new.example\n")
	if strings.Count(notes, "keeps the address") != 1 || !strings.Contains(notes, "keeps the address ada@yard.example") {
		t.Error(notes)
	}
}

// The file feeds a mail merge, and a link may have been replaced because a stranger reads the listed mailbox.
func TestFileOfLinksKeepsAReplacedLinkFromTheOldMailbox(t *testing.T) {
	const list = "order id,email\n1,ada@yard.example\n2,bo@yard.example\n3,cy@yard.example\n"
	w := open(t, cluster{})
	w.importList(crewImport, list)
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"1"}`)
	w.want(200, nil, "POST", crewLinks+":replace", `{"order_id":"2"}`)
	w.want(202, nil, "POST", crewLinks+":mail", `{"order_id":"2","mail":"bo@new.example"}`)

	rows, notes := w.importList(crewImport, list)
	for address, order := range map[string]string{"": "1", "bo@new.example": "2", "cy@yard.example": "3"} {
		if row := rows[address]; row == nil || row[1] != "'"+order { // a number is marked as text
			t.Errorf("the row with the address %q is %q, want order %s", address, row, order)
		}
	}
	if strings.Count(notes, "no address in the file") != 1 {
		t.Error(notes)
	}
}

func TestAnAddressInALookalikeDomainIsAnotherBuyer(t *testing.T) {
	w := open(t, cluster{})
	theirs := w.link(`{"order_id":"1","email":"ada@gmaİl.example"}`)
	rows, _ := w.importList(crewImport, "Order Number,Email\n2,ada@gmail.example\n")
	if rows["ada@gmail.example"][urlColumn] == theirs.URL || w.countOrders() != 2 {
		t.Errorf("%q, %d orders", rows, w.countOrders())
	}
}

func TestAnImportCancelsExactlyTheRefundedOrders(t *testing.T) {
	const status, amounts = "Order,Email,Status\n", "Order,Email,Total\n"
	for name, c := range map[string]struct{ query, first, later, want string }{
		"a refund":                {later: status + "1,ada@a.example,refunded\n2,bo@a.example,paid\n", want: "1"},
		"only chargebacks":        {later: status + "1,ada@a.example,chargeback\n2,bo@a.example,Charged back\n", want: "1 2"},
		"a row that refunds one":  {later: amounts + "1,ada@a.example,49.00\n1,ada@a.example,-49.00\n", want: "1"},
		"a dry run":               {query: "?dry_run=true", later: status + "1,ada@a.example,refunded\n"},
		"an included status":      {query: "?include=refunded", later: status + "1,ada@a.example,refunded\n"},
		"an excluded status":      {query: "?exclude=paid", later: status + "1,ada@a.example,paid\n"},
		"a partial refund":        {later: status + "1,ada@a.example,partially refunded\n"},
		"a refund of some amount": {later: amounts + "1,ada@a.example,-5.00\n2,bo@a.example,49.00\n"},
		"nothing is decided":      {later: status + "1,ada@a.example,refund requested\n2,bo@a.example,disputed\n"},
		"not paid any more":       {later: status + "1,ada@a.example,past due\n2,bo@a.example,expired\n"},
		"bought again":            {later: status + "1,ada@a.example,refunded\n3,ada@a.example,paid\n"},
		"another shop's number":   {later: status + "1,cy@a.example,refunded\n"},
		"every item": {query: "?every_item=true", first: "Order,Email,Quantity\n1,ada@a.example,2\n2,ada@a.example,1\n",
			later: status + "1,ada@a.example,refunded\n2,ada@a.example,paid\n", want: "1 1/2"},
	} {
		t.Run(name, func(t *testing.T) {
			w := open(t, cluster{})
			w.importList(crewImport+"?every_item=true", cmp.Or(c.first, "Order,Email\n1,ada@a.example\n2,bo@a.example\n"))
			w.importList(crewImport+c.query, c.later)

			var list struct {
				Links []struct {
					ID    string `json:"order_id"`
					State string
				} `json:"claim_links"`
			}
			w.want(200, &list, "GET", crewLinks, "")
			var cancelled []string
			for _, o := range list.Links {
				if o.State != "open" {
					cancelled = append(cancelled, o.ID)
				}
			}
			if slices.Sort(cancelled); strings.Join(cancelled, " ") != c.want {
				t.Errorf("cancelled %q, want %q", cancelled, c.want)
			}
		})
	}
}
