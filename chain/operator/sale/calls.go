package sale

import (
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

// Claim is a pass that a wallet has asked for with a signature, so that somebody else can pay for
// the transaction.
type Claim struct {
	Sale      model.SaleRef
	Wallet    model.Wallet
	Deadline  time.Time
	Signature []byte
}

// Data encodes the call that carries out the claim.
func (c Claim) Data() ([]byte, error) {
	return bindings.NewPassSale().TryPackClaimFor(common.Address(c.Wallet), big.NewInt(c.Deadline.Unix()), c.Signature)
}

// TicketCode returns the creation code of a SaleTicket, which uses up one pass of a free sale.
func TicketCode(sale, pass model.Address) []byte {
	arguments := bindings.NewSaleTicket().PackConstructor(common.Address(sale), common.Address(pass))
	return append(common.FromHex(bindings.SaleTicketMetaData.Bin), arguments...)
}

// EndData encodes the call that ends a sale.
func EndData() []byte { return bindings.NewPassSale().PackEnd() }

// CollectData encodes the call that sends the money to an account.
func CollectData(to model.Address) []byte {
	return bindings.NewPassSale().PackCollect(common.Address(to))
}
