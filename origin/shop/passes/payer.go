package passes

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Payer reads one chain, and begins its payments with the operator's key. Errors of the kinds Conflict, Invalid
// and Unsupported are final.
type Payer interface {
	// Account returns the address of the operator's key.
	Account() model.Address
	// Funds and BlockTime ask no provider.
	Funds() model.Funds
	BlockTime() time.Duration
	// PassCode and SaleCode return the creation code of a collection and of a sale, and AddressOf where Deploy puts
	// it. SaleCode fails with Invalid for terms that the contract would refuse at that time.
	PassCode(name, symbol string, p model.PassProfile) []byte
	OlderPassCode(name, symbol string) []byte // as releases up to 0.4 made it
	SaleCode(pass model.Address, t Terms, now time.Time) ([]byte, error)
	FactoryCode() []byte // of the factory of passkey accounts
	// TicketCode returns the creation code of a contract that uses up one pass of a free sale.
	TicketCode(sale, pass model.Address) []byte
	AddressOf(salt model.Hash, code []byte) model.Address

	// Deploy and SetMinter send nothing if that would change nothing.
	Deploy(ctx context.Context, salt model.Hash, code []byte, log model.PaymentLog) error
	SetMinter(ctx context.Context, pass, account model.Address, grant bool, log model.PaymentLog) error
	// So do these three. DeployClone is Deploy for PassCode, after DeployImplementation.
	DeployImplementation(ctx context.Context, log model.PaymentLog) error
	DeployClone(ctx context.Context, salt model.Hash, code []byte, log model.PaymentLog) error
	SetProfile(ctx context.Context, pass model.Address, p model.PassProfile, log model.PaymentLog) error
	// The block of a pass is one that States has returned.
	Mint(ctx context.Context, pass model.PassAt, as model.PassState, log model.PaymentLog) error
	Renew(ctx context.Context, pass model.PassAt, by time.Duration, log model.PaymentLog) error
	// Only Burn and MintAgain may use the last of the account's money. BurnToMove makes sure that MintAgain can follow.
	Burn(ctx context.Context, pass model.PassAt, log model.PaymentLog) error
	BurnToMove(ctx context.Context, pass model.PassAt, log model.PaymentLog) error
	MintAgain(ctx context.Context, pass model.PassAt, as model.PassState, log model.PaymentLog) error

	// MintAll mints many passes in one transaction, after DeployMinter and GrantMinter, which send nothing if that would
	// change nothing. Mintable tells beforehand which passes it would mint.
	DeployMinter(ctx context.Context, pass model.Address, log model.PaymentLog) error
	GrantMinter(ctx context.Context, pass model.Address, log model.PaymentLog) error
	Mintable(ctx context.Context, batch model.PassBatch) ([]bool, error)
	MintAll(ctx context.Context, batch model.PassBatch, log model.PaymentLog) error

	// States reads passes at the newest block. The Ledger has learnt of all reorgs up to that block.
	States(ctx context.Context, pass model.Address, ids ...string) ([]model.PassState, model.BlockRef, error)
	// History searches the logs of a collection, from the transaction that deployed it.
	History(ctx context.Context, pass model.Address, deployment string, at model.BlockRef) (model.PassHistory, error)
	// Recipient returns the wallet that a pass was last minted to, zero if it was never minted since a block.
	Recipient(ctx context.Context, pass model.PassAt, since uint64) (model.Wallet, error)
	// IsAdmin reports whether an account may grant roles.
	IsAdmin(ctx context.Context, pass, account model.Address) (bool, error)
	// Roles leaves out the collections that do not answer. admin may be zero.
	Roles(ctx context.Context, admin model.Address, passes ...model.Address) (map[model.Address]model.PassRoles, error)
	// GrantAdmin sends nothing if the account is an admin.
	GrantAdmin(ctx context.Context, pass, account model.Address, log model.PaymentLog) error
	// Sale reads a sale; NotFound unless the address has the code of one.
	Sale(ctx context.Context, contract, wallet model.Address) (model.Sale, error)
}
