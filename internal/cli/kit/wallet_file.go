package kit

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
	// MaxWalletsPerCall is the API's limit.
	MaxWalletsPerCall = 1_000
	maxWallets        = 1_000_000
	// maxWalletFile allows a line of UTF-16 with a note for each wallet.
	maxWalletFile = 256 << 20
)

// WalletsHelp describes the argument WALLETS.
const WalletsHelp = `WALLETS is a text file with an address on each line, or a CSV table (- for standard input).
If rows have several addresses, --column names the one to read. Headings, comments and duplicates
are left out, and listed on standard error. If an entry has no valid address, nothing is done.`

// WalletFlags say how a list of wallets is read.
type WalletFlags struct {
	column      string
	skipInvalid bool
}

// Register adds the flags to a command.
func (f *WalletFlags) Register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.column, "column", "", "`NAME` or number of the table's column with the wallets, or \"all\"")
	cmd.Flags().BoolVar(&f.skipInvalid, "skip-invalid", false, "leave out entries without a valid address, instead of failing")
}

// Read reads a list that has at least one wallet, and tells report what it left out.
func (f *WalletFlags) Read(file string, report io.Writer) (walletlist.List, error) {
	text, err := textfile.Table(file, maxWalletFile)
	if err != nil {
		return walletlist.List{}, Usage(err)
	}
	if file == "-" {
		file = "standard input"
	}
	list, err := walletlist.Read(string(text), f.column, maxWallets)
	if err != nil {
		return list, Usagef("%s: %s", file, Printable(fault.Detail(err)))
	}
	if list.NeedsColumn {
		var names []string
		for _, c := range list.Columns {
			names = append(names, c.String())
		}
		return list, Usagef("%s has addresses in %s: choose one with --column and its name or number, or use --column all", file, Printable(strings.Join(names, " and ")))
	}
	PrintNotes(report, list.Notes)
	switch {
	case len(list.Wallets) == 0 && list.Emails > 0:
		return list, Usagef("%s has no wallet in it, but email addresses: 'streamgate passes links' makes claim links for them", file)
	case len(list.Wallets) == 0:
		return list, Usagef("%s has no wallet in it: want one address on each line, such as 0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed", file)
	case list.Invalid > 0 && !f.skipInvalid:
		return list, Usagef("%s: %s: correct the list, or pass --skip-invalid", file, list.Summary())
	case len(list.Notes) > 0:
		fmt.Fprintf(report, "%s: %s\n", file, list.Summary())
	}
	return list, nil
}

// AddressesOf returns the wallets of a list, without their names.
func AddressesOf(list walletlist.List) []string {
	out := make([]string, len(list.Wallets))
	for i, w := range list.Wallets {
		out[i] = w.Address
	}
	return out
}
