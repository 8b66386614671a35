package studio

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/egress"
)

// Effective returns the configuration with which a node runs, given that of its file. Never write it to a file: it
// has secrets, which would then override the studio.
func Effective(file conf.Config) (conf.Config, error) {
	if !file.HasStudioSetup() {
		return file, nil
	}

	s, err := Read(file)
	if err != nil {
		return file, err
	}
	return s.Apply(file), nil
}

// Apply fills in what the configuration file leaves open. Everything that it adds has a Guard.
func (s Settings) Apply(file conf.Config) conf.Config {
	if !file.HasStudioSetup() {
		return file
	}

	guard := Guard(file)
	c := file
	c.Chains = s.chains(file, guard)
	c.Origin.Claims = s.claims(c)

	if m := s.Mail; m != nil && file.Origin.Mail.Server == "" {
		c.Origin.Mail = conf.Mail{Server: m.URL(), From: m.From, DailyLimit: m.DailyLimit, Password: m.Password, Guard: guard}
	}
	if b := s.Backups; b != nil && file.Backup.URL == "" && file.Backup.KeyFile != "" {
		c.Backup.URL = b.URL()
		c.Backup.AccessKey, c.Backup.SecretKey = b.AccessKey, b.SecretKey
		c.Backup.Guard = guard
	}
	return c
}

// Guard returns the limit for the addresses that owners enter.
func Guard(c conf.Config) *egress.Guard {
	allowed, _ := c.Origin.WebhookPrefixes() // validated
	return &egress.Guard{Allowed: allowed, Setting: "origin.webhook_networks"}
}

// chains joins both lists. An entry of the file without providers gets the studio's, and keeps its other settings.
func (s Settings) chains(file conf.Config, guard *egress.Guard) []conf.Chain {
	all := slices.Clone(file.Chains)
	for _, saved := range s.Chains {
		i := slices.IndexFunc(all, func(c conf.Chain) bool { return c.ID == saved.ID })
		if i < 0 {
			i = len(all)
			all = append(all, conf.Chain{ID: saved.ID})
		}

		if len(all[i].RPC) == 0 {
			all[i].RPC = saved.RPC
			all[i].Guard = guard
		}
	}

	if !file.Has(model.WatcherRole) {
		return all
	}
	return slices.DeleteFunc(all, func(c conf.Chain) bool { return len(c.RPC) == 0 }) // they wait for the studio
}

// claims pays on each chain that has providers and a limit.
func (s Settings) claims(c conf.Config) conf.Claims {
	out := c.Origin.Claims
	inFile, _ := out.Limits() // validated

	out.DailyLimits = nil
	for _, chain := range c.Chains {
		limit := s.Chain(chain.ID).DailyLimit
		if wei := inFile[chain.ID]; wei != nil {
			limit = evm.Coins(wei)
		}
		if limit != "" && len(chain.RPC) > 0 {
			out.DailyLimits = append(out.DailyLimits, fmt.Sprintf("%d %s", chain.ID, limit))
		}
	}

	out.KeyFile = PayingKeyFile(c)
	if out.KeyFile == "" || len(out.DailyLimits) == 0 {
		out.KeyFile, out.DailyLimits = "", nil
	}
	return out
}

// PayingKeyFile returns the file with the key that can pay fees; empty if the node has none.
func PayingKeyFile(c conf.Config) string {
	if c.Origin.Claims.KeyFile != "" || !c.Origin.StudioSetup {
		return c.Origin.Claims.KeyFile
	}

	madeBySetup := filepath.Join(filepath.Dir(c.Cluster.TLS.Cert), conf.PayingKeyFile)
	if _, err := os.Stat(madeBySetup); err != nil {
		return ""
	}
	return madeBySetup
}
