package cli

import (
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/textfile"
)

const maxReceiptBytes = 64 << 10

func sessionVerifyCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "verify RECEIPT", Short: "Verify a receipt offline, with the cluster's CA (- for standard input)", Args: cobra.ExactArgs(1),
		Example: "  streamgate session verify receipt.json --ca ca.pem",
		RunE: func(_ *cobra.Command, args []string) error {
			r, err := readReceipt(args[0])
			if err != nil {
				return err
			}
			ca, err := readCA(api.CA)
			if err != nil {
				return err
			}
			if err := receipt.Verify(r, ca); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, map[string]any{"valid": true, "receipt": r})
			}
			fmt.Fprintf(d.Out, "valid: %s of %s for video %s at block %d of chain %d, signed by %s\n",
				r.Decision, r.Wallet, r.Video, r.BlockNumber, r.ChainID, r.Node)
			return nil
		}}
}

func readReceipt(file string) (model.Receipt, error) {
	var r model.Receipt
	in, err := openInput(file)
	if err != nil {
		return r, err
	}
	defer in.Close()
	if err := json.NewDecoder(io.LimitReader(in, maxReceiptBytes)).Decode(&r); err != nil {
		return r, fmt.Errorf("%s is not a receipt (JSON): %w", file, err)
	}
	return r, nil
}

// openInput opens a file, or standard input for "-".
func openInput(file string) (io.ReadCloser, error) {
	if file == "-" {
		return io.NopCloser(os.Stdin), nil
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, kit.Usage(err)
	}
	return f, nil
}

func readCA(file string) (*x509.CertPool, error) {
	if file == "" {
		return nil, kit.Usagef("missing --ca: the PEM file with the cluster's CA")
	}
	pem, err := textfile.ReadFile(file)
	if err != nil {
		return nil, kit.Usage(fmt.Errorf("--ca: %w", err))
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		return nil, kit.Usagef("--ca: %s contains no PEM certificate", file)
	}
	return pool, nil
}
