package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/rest"
)

// readWalletList answers POST /v1/wallets:read?column=. The body is a text or a CSV file. Nothing is stored.
func (s *Server) readWalletList(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadList(w, r)
	if err != nil {
		return err
	}
	text, err := textfile.TableText(raw)
	if err != nil {
		return err
	}
	list, err := walletlist.Read(string(text), r.URL.Query().Get("column"), rest.MaxListedWallets)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, list)
}
