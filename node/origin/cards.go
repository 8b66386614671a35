package origin

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/passive"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// cardKeys are what selling by card derives from the master key.
type cardKeys struct {
	secrets *crypt.Sealer
	signing []byte
}

func newCardKeys(master []byte) (k cardKeys, err error) {
	if k.secrets, err = crypt.NewSealer(master, "stripe secrets"); err != nil {
		return k, err
	}
	k.signing, err = hkdf.Key(sha256.New, master, nil, "streamgate checkouts", sha256.Size)
	return k, fault.Wrap("node/origin.newCardKeys", err)
}

// buildCards builds the sales by card, unless nobody pays for passes.
func (r *role) buildCards() (err error) {
	if r.passes == nil {
		return nil
	}
	o := r.Conf.Origin
	cfg := cards.Config{Store: r.rows.Bucket("cards"), Passes: r.passes, Secrets: r.cardKeys.secrets, Key: r.cardKeys.signing,
		APIURL: o.Cards.URL(), PollInterval: o.Cards.Poll(), PublicURL: strings.TrimSuffix(o.PublicURL, "/"),
		IsTestChain: chains.IsTest, Tell: r.stream.events.Append, Log: r.Log.Named("cards"), TokensOf: cluster{r}.tokensOf,
		Includes: r.catalog.Includes, VideosOf: r.catalog.VideosOf, WhyPaused: r.checked.WhyPaused, TermsURL: r.termsURL,
		CheckLive: r.checkLivePayments}
	if r.outbox != nil {
		cfg.Mail = r.outbox
	}
	if r.Restored.IsPassive() {
		cfg.Transport = passive.ReadOnly{}
	}
	if r.cards, err = cards.Open(cfg); err != nil {
		return err
	}
	r.catalog.SellWith(catalog.Seller{Prices: r.cards, Sale: r.passes.Sales.Find, IsManaged: r.passes.Collections.Made})
	if err := r.catalog.NoteAddress(cfg.PublicURL); err != nil { // a full disk must not keep the origin from serving
		r.Log.Warn("edges may link an earlier address for five minutes", zap.Error(err))
	}

	cards.RegisterMetrics(r.Metrics, r.cards)
	r.addIfActive("sales by card", r.cards.Run)
	r.addIfActive("checkouts that must not be paid", func(ctx context.Context) error {
		return r.cards.CloseWithdrawn(ctx, r.catalog.IsGone)
	})
	return nil
}

// tokensOf returns the first page of a wallet's tokens, from a watcher's index.
func (c cluster) tokensOf(ctx context.Context, pass model.TokenRef, w model.Wallet) (ids []string, _ error) {
	page, err := c.Index(ctx, model.IndexQuery{List: model.ListTokens, Chain: pass.Chain, Contract: pass.Contract, Wallet: w})
	if err != nil {
		return nil, errors.Join(err, c.Track(ctx, pass)) // a pass that no gate names is not indexed yet
	}

	for _, h := range page.Holdings {
		ids = append(ids, h.Token)
	}
	return ids, nil
}

// Membership returns the membership that pays for a wallet's pass.
func (p pages) Membership(_ context.Context, pass model.TokenRef, w model.Wallet) (model.Membership, error) {
	if p.cards != nil && p.passes.Collections.Made(pass) {
		if m := p.cards.MembershipIn(pass.Contract, w); m != nil {
			return *m, nil
		}
	}
	return model.Membership{}, fault.New("node/origin.Membership", fault.NotFound, "no membership pays for this wallet's pass")
}
