package api

import (
	"errors"
	"io"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxListedWallets is as many as a collection of passes can have.
	maxListedWallets = 10_000
	// maxWalletListBytes allows a row of 400 bytes for each.
	maxWalletListBytes = 4 << 20
)

// readWalletList answers POST /v1/wallets:read?column=. The body is a text or a CSV file. Nothing is stored.
func (s *Server) readWalletList(w http.ResponseWriter, r *http.Request) error {
	raw, err := readList(w, r)
	if err != nil {
		return err
	}
	text, err := textfile.TableText(raw)
	if err != nil {
		return err
	}
	list, err := walletlist.Read(string(text), r.URL.Query().Get("column"), maxListedWallets)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, list)
}

func readList(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	const op = "origin/api.readList"
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxWalletListBytes))
	if tooBig := (*http.MaxBytesError)(nil); errors.As(err, &tooBig) {
		return nil, fault.New(op, fault.TooLarge,
			"the list is larger than %d MiB: split it, or delete the columns that you do not need", maxWalletListBytes>>20)
	}
	return raw, fault.As(op, fault.Invalid, err)
}
