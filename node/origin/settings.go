package origin

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/providers"
	"github.com/streamgate/streamgate/node/settings"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// sharedSetupKey is the row with a sealed copy of the studio's settings, for the origin that leads next.
var sharedSetupKey = []byte("studio setup")

// buildSettings lets owners change the setup. It fails with node.ErrChanged if a former leader has left newer settings.
func (r *role) buildSettings() (err error) {
	var saved studio.Settings
	if r.Conf.Origin.StudioSetup {
		if saved, err = studio.Read(r.Conf); err != nil {
			return err
		}
	}
	if r.Conf.Origin.StudioSetup && r.Conf.Origin.DatabaseFile != "" {
		if err := r.shareSettings(saved); err != nil {
			return err
		}
	}

	r.settings = settings.New(r.FileConf, saved, settable{cluster{r}, providers.Replacer(r.Base)})
	return nil
}

// shareSettings makes this node's file and the shared database agree on the newer settings.
func (r *role) shareSettings(own studio.Settings) error {
	var theirs studio.Settings
	sealed, err := r.rows.Bucket("shared").Get(sharedSetupKey)
	if err == nil {
		theirs, err = studio.Unseal(r.Conf, sealed)
	}

	switch {
	case err != nil && fault.KindOf(err) != fault.NotFound:
		return err
	case own.ChangedAt.After(theirs.ChangedAt):
		return settable{cluster: cluster{r}}.Store(own)
	case theirs.ChangedAt.After(own.ChangedAt):
		if err := theirs.Write(r.Conf); err != nil {
			return err
		}
		return fmt.Errorf("the studio's setup has changed: %w", node.ErrChanged)
	}
	return nil
}

// settable implements settings.Node.
type settable struct {
	cluster
	replaceProviders func(conf.Chain) error
}

func (s settable) IsLive() bool { return len(s.shows.Running()) > 0 }

func (s settable) SiteName() string { return s.siteNamer()() }

func (s settable) Backups() *backup.Service { return s.checked.Backups }

func (s settable) Refusal() error { return s.Restored.Refusal() }

func (s settable) WhyNeeded(chain model.ChainID) string {
	for _, v := range s.catalog.Gated() {
		if slices.Contains(s.catalog.Parsed(v.Gate).Chains(), chain) {
			return fmt.Sprintf("viewers of %.80q need this chain: change who may watch it, and any others like it, first",
				cmp.Or(v.Title, string(v.ID)))
		}
	}
	if s.passes == nil {
		return ""
	}

	for _, status := range s.passes.Payments.Status().Chains {
		if status.Chain == chain && status.OpenLinks > 0 {
			return fmt.Sprintf("claim links of passes on this chain are unused (%d), and would stop working: cancel them first", status.OpenLinks)
		}
	}

	// Stripe would go on charging for passes that nobody can deliver.
	for _, c := range s.passes.Collections.List() {
		renewals := s.cards.Renewals(c.Contract)
		isSold := len(s.cards.OpenSales(c.Contract)) > 0 || renewals.Renewing > 0 || renewals.Stopping > 0
		if c.Chain == chain && isSold {
			return fmt.Sprintf("the pass %.80q on this chain is sold by card: end its prices and stop its renewals first", c.Name)
		}
	}
	return ""
}

func (s settable) Store(next studio.Settings) error {
	if s.Conf.Origin.DatabaseFile != "" { // first, because only the leader can write there
		sealed, err := next.Seal(s.Conf)
		if err != nil {
			return err
		}
		if err := s.rows.Bucket("shared").Put(sharedSetupKey, sealed); err != nil {
			return err
		}
	}
	return next.Write(s.Conf)
}

func (s settable) UseChains(c conf.Config) error {
	for _, chain := range c.Chains {
		if err := s.replaceProviders(chain); err != nil {
			return err
		}
	}
	if s.ledger == nil {
		return nil
	}

	limits, err := c.Origin.Claims.Limits()
	if err != nil {
		return err
	}
	return s.ledger.SetDaily(limits)
}

func (s settable) UseMail(c conf.Config) (err error) {
	if s.FileConf.Origin.Mail.Server != "" {
		return nil
	}

	var server *relay.Relay
	if c.Origin.Mail.Server != "" {
		if server, err = relay.New(c.Origin); err != nil {
			return err
		}
	}
	if err := s.outbox.UseRelay(server, c.Origin.Mail.Limit()); err != nil {
		return err
	}
	return s.catalog.PricesChanged() // edges also cache whether lost passes can be recovered by email
}

func (s settable) UseBackups(c conf.Config) error {
	if s.FileConf.Backup.URL != "" {
		return nil
	}
	return s.checked.Backups.MoveTo(c.Backup.URL, s.backupOpener(c.Backup))
}
