package session

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

// voucher is what a contract account signed in with: the message and a signature that only its contract
// can verify. A session's entry and questions share it.
type voucher struct {
	model.Voucher
	id model.VoucherID
	// depends is the chain on which the contract may change its answer; 0 for a passkey, whose contract cannot.
	depends model.ChainID
}

// voucherState is the part of a State that only sessions of contract accounts have.
type voucherState struct {
	chain   model.ChainID
	changed model.BlockRef // where the contract's answer about the signature last changed
}

// voucher loads the voucher of a login, nil for logins by key.
func (s *Service) voucher(ctx context.Context, id model.VoucherID, w model.Wallet) (*voucher, error) {
	const op = "actors/session.voucher"
	if id.IsZero() {
		return nil, nil
	}
	v, err := s.ports.Vouchers.Voucher(ctx, id)
	switch {
	case fault.KindOf(err) == fault.NotFound && err != nil:
		return nil, fault.New(op, fault.Expired, "the login is no longer valid: sign in again")
	case err != nil:
		return nil, fault.Wrap(op, err)
	case v.ID() != id || v.Wallet != w:
		return nil, fault.New(op, fault.Internal, "voucher belongs to another login")
	}
	if passkey.Signed(v) {
		return &voucher{v, id, 0}, nil
	}
	return &voucher{v, id, v.Chain}, nil
}

// VoucherChanged reports that, as of a block, the account's contract answers differently about a
// voucher. The sessions of that login are decided again. It does not block.
func (s *Service) VoucherChanged(id model.VoucherID, b model.BlockRef) {
	ev := voucherChanged{Block: b, ReceivedAt: time.Now(), Confirmed: s.confirmedAt(b.Chain)}
	for _, e := range s.index.withVoucher(id) {
		s.send(e, ev)
	}
}

// chains lists the chains of the gate, and that of the contract account.
func (s *State) chains() []model.ChainID { return chainsOf(*s.gate, s.voucherChain()) }

func (s *State) voucherChain() model.ChainID {
	if s.voucher == nil {
		return 0
	}
	return s.voucher.chain
}

// chainsOf lists a gate's chains and one more, 0 for none. A public gate reads no chain.
func chainsOf(g model.Gate, also model.ChainID) []model.ChainID {
	chains := g.Chains()
	if also == 0 || g.Public || slices.Contains(chains, also) {
		return chains
	}
	return append(slices.Clone(chains), also)
}

func (s *State) voucherChanged(now time.Time, e voucherChanged) []effect {
	if s.voucher == nil || s.voucher.chain != e.Block.Chain || s.gate.Public ||
		s.floor.of(e.Block.Chain).Hash == e.Block.Hash && !e.Block.Hash.IsZero() {
		return nil // already decided at this block
	}
	s.voucher.changed = e.Block
	if s.changedAt.IsZero() {
		s.changedAt = e.ReceivedAt
	}
	return s.askAboutChange(now, true, e.Confirmed)
}
