package passes

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// Payer reads one chain, and sends its transactions with the operator's key. Errors of the kinds Conflict, Invalid
// and Unsupported are final.
type Payer interface {
	// Account returns the address of the operator's key.
	Account() model.Address
	// PassCode and SaleCode return the creation code of a collection and of a sale, and AddressOf where Deploy puts
	// it. SaleCode fails with Invalid for terms that the contract would refuse at that time.
	PassCode(name, symbol string) []byte
	SaleCode(pass model.Address, t Terms, now time.Time) ([]byte, error)
	FactoryCode() []byte // of the factory of passkey accounts
	AddressOf(salt model.Hash, code []byte) model.Address

	// Deploy and SetMinter send nothing if that would change nothing.
	Deploy(ctx context.Context, salt model.Hash, code []byte, p payment) (outcome, error)
	SetMinter(ctx context.Context, pass, account model.Address, grant bool, p payment) (outcome, error)
	Mint(ctx context.Context, pass model.Address, id string, as model.PassState, p payment) (outcome, error)
	Renew(ctx context.Context, pass model.Address, id string, by time.Duration, p payment) (outcome, error)
	Burn(ctx context.Context, pass model.Address, id string, p payment) (outcome, error)

	// States reads passes at the newest block.
	States(ctx context.Context, pass model.Address, ids ...string) ([]model.PassState, model.BlockRef, error)
	// Recipient returns the wallet that a pass was last minted to, zero if it was never minted.
	Recipient(ctx context.Context, pass model.Address, id string) (model.Wallet, error)
	// BurntFrom returns the wallet whose pass a transaction burnt; NotFound if the transaction is unknown.
	BurntFrom(ctx context.Context, transaction string) (model.Wallet, error)
	// IsAdmin reports whether an account may grant roles.
	IsAdmin(ctx context.Context, pass, account model.Address) (bool, error)
	// Sale reads a sale; NotFound unless the address has the code of one.
	Sale(ctx context.Context, contract, wallet model.Address) (model.Sale, error)
}

type (
	payment = sponsor.Payment
	outcome = sponsor.Outcome
)
