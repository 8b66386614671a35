package sale

import (
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxUnix  = 253_402_300_799          // the last second of the year 9999, the latest that JSON can express
	maxLasts = 100 * 365 * 24 * 60 * 60 // a century in seconds; longer is as good as for ever
)

// StateCall encodes the call that returns the state of a sale for a wallet.
func StateCall(w model.Wallet) []byte { return bindings.NewPassSale().PackState(common.Address(w)) }

// State decodes the result of StateCall. It sets neither the sale's own address nor PassName,
// Balance and Coins, which the contract does not return.
func State(result []byte) (model.Sale, error) {
	s, err := bindings.NewPassSale().UnpackState(result)
	if err != nil {
		return model.Sale{}, fault.As("chain/operator/sale.State", fault.Invalid, err)
	}
	t := s.Terms
	out := model.Sale{Pass: model.Address(t.Pass), Creator: model.Address(t.Creator), Price: t.Price.String(), Supply: t.Supply, Sold: s.Sold,
		PerWallet: t.PerWallet, Taken: s.Taken, LastsSeconds: int64(min(t.Lasts, maxLasts)), Ended: s.Ended, CanMint: s.CanMint, Open: s.Open}
	if t.Ends != 0 {
		out.Ends = time.Unix(int64(min(t.Ends, maxUnix)), 0).UTC()
	}
	return out, nil
}
