package shop

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// namesOf checks the names of a request, whose keys are wallets.
func namesOf(given map[string]string) (map[model.Wallet]string, error) {
	const op = "origin/api/shop.namesOf"
	if len(given) > passes.MaxWallets {
		return nil, fault.At(op, fault.Invalid, "/names", "%d names, limit %d", len(given), passes.MaxWallets)
	}
	out := map[model.Wallet]string{}
	for address, name := range given {
		w, err := evm.ParseAddress(evm.Tidy(address))
		if err == nil {
			out[w], err = label.TidyName(name)
		}
		if err != nil {
			return nil, fault.At(op, fault.Invalid, "/names", "%.50s: %s", address, fault.Detail(err))
		}
	}
	return out, nil
}

// setWalletNames answers POST /v1/wallets:setNames {names}.
func (s *Handlers) setWalletNames(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Names map[string]string `json:"names"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	names, err := namesOf(in.Names)
	if err != nil {
		return err
	}
	return rest.NoContent(w, s.Labels.SetNames(names))
}

// walletNames answers POST /v1/wallets:getNames {wallets}.
func (s *Handlers) walletNames(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Wallets []string `json:"wallets"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	wallets, err := rest.WalletsOf(in.Wallets)
	if err != nil {
		return err
	}
	names, err := s.names(wallets...)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]any{"names": names})
}

// names returns the names of wallets, without a buyer's name on a wallet that may be a thief's.
func (s *Handlers) names(wallets ...model.Wallet) (map[model.Wallet]string, error) {
	if s.Passes == nil {
		return s.Labels.Names(wallets...)
	}
	return s.Passes.Buyers.Names(wallets...)
}

// getPassPicture answers GET /v1/passes/{contract}/picture.
func (s *Handlers) getPassPicture(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	jpeg, err := s.Labels.Picture(contract)
	if err == nil {
		rest.SendJPEG(w, r, jpeg)
	}
	return err
}

// putPassPicture answers PUT /v1/passes/{contract}/picture?chain=. The body is a picture.
func (s *Handlers) putPassPicture(w http.ResponseWriter, r *http.Request, ref model.TokenRef) error {
	jpeg, err := s.ReadJPEG(w, r)
	if err != nil {
		return err
	}
	return rest.NoContent(w, s.setPassPicture(ref.Contract, jpeg))
}

// deletePassPicture answers DELETE /v1/passes/{contract}/picture.
func (s *Handlers) deletePassPicture(w http.ResponseWriter, _ *http.Request, contract model.Address) error {
	return rest.NoContent(w, s.setPassPicture(contract, nil))
}
