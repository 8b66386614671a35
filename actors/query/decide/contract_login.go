package decide

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxLogins bounds the logins of contract accounts that a watcher checks at a time. Anybody
	// can try to sign in, and sessions must not wait for them.
	maxLogins = 16
	// loginTimeout bounds the check of a login, all watchers together.
	loginTimeout = 3 * time.Second
)

// Vouchers asks the contracts of accounts on chain. It may be called concurrently and must return
// when ctx ends.
type Vouchers interface {
	// Check returns whether the account's contract accepts the signature, and at which block.
	Check(ctx context.Context, v model.Voucher) (bool, model.BlockRef, error)
}

// LoginService checks, on a watcher, the logins of contract accounts.
type LoginService struct {
	kit      kit.Kit
	vouchers Vouchers
}

// NewLoginService makes a LoginService, which answers while Run is running.
func NewLoginService(k kit.Kit, v Vouchers) *LoginService { return &LoginService{kit: k, vouchers: v} }

// Run answers until ctx ends.
func (s *LoginService) Run(ctx context.Context) error {
	return kit.ServeOne(ctx, s.kit, kit.Vouch, maxLogins, model.EdgeRole, s.answer)
}

func (s *LoginService) answer(ctx context.Context, m *v1.VouchRequest) (*v1.VouchReply, error) {
	v, err := codec.VoucherOf(m.GetVoucher())
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(m))
	defer cancel()
	valid, block, err := s.vouchers.Check(ctx, v)
	return &v1.VouchReply{Valid: valid, Block: codec.BlockRef(block)}, err
}

// CheckLogin asks a watcher whether a contract account accepts a signature now. It fails with Stale if
// no watcher could answer, and with NotFound if none watches the chain.
func (c *Client) CheckLogin(ctx context.Context, v model.Voucher) (bool, error) {
	const op = "actors/query/decide.CheckLogin"
	watchers := c.watchers([]model.ChainID{v.Chain}, v.Wallet)
	if len(watchers) == 0 {
		return false, fault.New(op, fault.NotFound, "no live node watches chain %d", v.Chain)
	}
	ctx, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	m := &v1.VouchRequest{Voucher: codec.Voucher(v), PatienceMillis: millis(loginTimeout)}
	refused := func(err error) bool {
		return fault.KindOf(err) == fault.Unauthorized || fault.KindOf(err) == fault.Invalid
	}
	r, err := inTurn(ctx, watchers, loginTimeout, refused, func(ctx context.Context, n model.Node) (*v1.VouchReply, error) {
		return ask.Typed[*v1.VouchReply](ctx, c.asker, n, kit.Vouch, m)
	})
	if err != nil && refused(err) {
		return false, fault.Wrap(op, err)
	}
	return r.GetValid(), fault.As(op, fault.Stale, err)
}
