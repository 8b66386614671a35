package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
)

const (
	maxWallets = 1_000_000
	// maxWalletFile allows a line of UTF-16 with a note for each wallet.
	maxWalletFile = 256 << 20
)

// walletsHelp describes the argument WALLETS.
const walletsHelp = `WALLETS is a text file with an address on each line, or a CSV table (- for standard input).
If rows have several addresses, --column names the one to read. Headings, comments and duplicates
are left out, and listed on standard error. If an entry has no valid address, nothing is done.`

// walletFlags say how a list of wallets is read.
type walletFlags struct {
	column      string
	skipInvalid bool
}

func (f *walletFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.column, "column", "", "`NAME` or number of the table's column with the wallets, or \"all\"")
	cmd.Flags().BoolVar(&f.skipInvalid, "skip-invalid", false, "leave out entries without a valid address, instead of failing")
}

// read reads a list that has at least one wallet, and tells report what it left out.
func (f *walletFlags) read(file string, report io.Writer) (walletlist.List, error) {
	text, err := textfile.Table(file, maxWalletFile)
	if err != nil {
		return walletlist.List{}, usageError{err}
	}
	if file == "-" {
		file = "standard input"
	}
	list, err := walletlist.Read(string(text), f.column, maxWallets)
	if err != nil {
		return list, usagef("%s: %s", file, printable(fault.Detail(err)))
	}
	if list.NeedsColumn {
		var names []string
		for _, c := range list.Columns {
			names = append(names, c.String())
		}
		return list, usagef("%s has addresses in %s: choose one with --column and its name or number, or use --column all", file, printable(strings.Join(names, " and ")))
	}
	printNotes(report, list.Notes)
	switch {
	case len(list.Wallets) == 0 && list.Emails > 0:
		return list, usagef("%s has no wallet in it, but email addresses: 'streamgate passes links' makes claim links for them", file)
	case len(list.Wallets) == 0:
		return list, usagef("%s has no wallet in it: want one address on each line, such as 0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed", file)
	case list.Invalid > 0 && !f.skipInvalid:
		return list, usagef("%s: %s: correct the list, or pass --skip-invalid", file, list.Summary())
	case len(list.Notes) > 0:
		fmt.Fprintf(report, "%s: %s\n", file, list.Summary())
	}
	return list, nil
}

func addressesOf(list walletlist.List) []string {
	out := make([]string, len(list.Wallets))
	for i, w := range list.Wallets {
		out[i] = w.Address
	}
	return out
}
