package settings

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// Describe returns what is in effect, without secrets.
func (s *Service) Describe(ctx context.Context) setup.Site {
	saved := *s.saved.Load()
	c := saved.Apply(s.file)
	out := setup.Site{Enabled: c.Origin.StudioSetup, Node: c.Node.Name, Restarting: s.restarting.Load(),
		HasPayingKey: studio.PayingKeyFile(s.file) != "", Chains: []setup.Chain{},
		Mail: describeMail(c.Origin.Mail, saved), Backups: describeBackups(c.Backup, saved)}
	out.Backups.Declined = s.node.Backups().Choice() == backup.Declined

	for _, id := range chains.Offered() {
		out.KnownChains = append(out.KnownChains, nameChain(conf.Chain{ID: id}))
	}

	var others []api.NodeFacts
	if !out.Restarting {
		others, _ = s.node.Nodes(ctx) // each node has its own error
		others = slices.DeleteFunc(others, func(n api.NodeFacts) bool { return n.Name == c.Node.Name })
	}

	limits, _ := c.Origin.Claims.Limits() // validated
	limitsInFile, _ := s.file.Origin.Claims.Limits()
	for _, chain := range c.Chains {
		one := setup.Chain{KnownChain: nameChain(chain), Source: setup.InStudio, Hosts: hostsOf(chain.RPC),
			WatchedHere: c.Has(model.WatcherRole), DailyLimitInFile: limitsInFile[chain.ID] != nil}
		if chain.Guard == nil {
			one.Source = setup.InFile
			one.Overridden = saved.Chain(chain.ID).ID != 0
		}
		if wei := limits[chain.ID]; wei != nil {
			one.DailyLimit = evm.Coins(wei)
		}

		one.OtherWatchers, one.UnknownTo = reachOf(chain.ID, others)
		out.Chains = append(out.Chains, one)
	}
	return out
}

func nameChain(c conf.Chain) setup.KnownChain {
	profile, _ := chains.New(chains.Config{ID: c.ID, Name: c.Name}) // fails only without an id
	return setup.KnownChain{ID: c.ID, Name: profile.Name, Test: chains.IsTest(c.ID)}
}

// reachOf returns the nodes that follow a chain with providers of their own, and those that need it and lack it.
func reachOf(id model.ChainID, nodes []api.NodeFacts) (watchers, unknownTo []model.NodeName) {
	watchers, unknownTo = []model.NodeName{}, []model.NodeName{}
	isIt := func(s model.ChainStatus) bool { return s.Chain == id }

	for _, n := range nodes {
		switch {
		case n.Has(model.WatcherRole) && slices.Contains(n.Chains, id):
			watchers = append(watchers, n.Name)
		case n.Has(model.WatcherRole):
			unknownTo = append(unknownTo, n.Name)
		case n.Has(model.EdgeRole) && n.Status != nil && !slices.ContainsFunc(n.Status.Chains, isIt):
			unknownTo = append(unknownTo, n.Name)
		}
	}
	return watchers, unknownTo
}

func describeMail(m conf.Mail, saved studio.Settings) setup.Mail {
	if m.Server == "" {
		return setup.Mail{Source: setup.Nowhere}
	}

	server, _ := m.ParseServer() // validated
	out := setup.Mail{Source: setup.InStudio, Host: server.Host, Port: server.Port, ImplicitTLS: server.ImplicitTLS,
		User: server.User, From: m.From, DailyLimit: m.Limit()}
	if m.Guard == nil {
		out.Source = setup.InFile
		out.Overridden = saved.Mail != nil
	}

	// Some providers, such as Postmark, take one token as both.
	if m.Guard == nil || server.User == m.Password {
		out.User = ""
	}
	return out
}

func describeBackups(c conf.Backup, saved studio.Settings) setup.Backups {
	out := setup.Backups{Source: setup.Nowhere, HasKey: c.KeyFile != ""}
	switch b := saved.Backups; {
	case c.Guard != nil:
		out.Source = setup.InStudio
		out.Endpoint, out.Region = b.Endpoint, b.Region
		out.Bucket, out.Prefix = b.Name, b.Prefix
	case c.URL != "":
		out.Source = setup.InFile
		out.Overridden = b != nil
	}
	return out
}
