package edge

import (
	"context"
	"os"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/edge/access/thumbnail"
	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/edge/pages/storefront"
	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/web"
)

// others lists the other edges: all of them, and those for a viewer.
type others struct {
	placement.Neighbours
	steering.Others
	node.Handover
}

var _ server.Handover = others{}

// Changed follows the ranking, which changes after the view of the cluster.
func (o others) Changed() <-chan struct{} { return o.Others.Changed() }

// walletConnect returns what the pages need to connect wallets of other devices.
func (r *role) walletConnect() watchpage.WalletConnect {
	set := r.Conf.Site.WalletConnect
	out := watchpage.WalletConnect{Project: set.ProjectID, Relay: set.RelayURL}
	for _, c := range r.Conf.Chains {
		out.Chains = append(out.Chains, c.ID)
	}
	return out
}

// stranded returns server.Parts.Stranded.
func (r *role) stranded(clock *clockWatch) func() string {
	return func() string {
		switch {
		case r.yielded.Load():
			return "this edge reaches no origin"
		case clock.yields():
			return "this edge's clock is wrong"
		}
		return ""
	}
}

// serveViewers builds the public server from the given parts and from what only it needs.
func (r *role) serveViewers(parts server.Parts, sessions func() int, wake func(model.ChainID)) error {
	c := r.Conf.Edge
	if err := addSignIn(&parts, r.Secrets.Keys, r.logins, c.LoginTTL, c.Domains, r.MoreDomains()); err != nil {
		return err
	}
	wakeChains := func() {
		for _, chain := range r.Chains {
			wake(chain.ID)
		}
	}
	parts.Login = screenMessages{wakingSignIn{parts.Login, wakeChains}, r.contact, r.ownMessages}

	parts.Gate, parts.Words = r.ParseGate, gate.Describe
	readiness := viewerReadiness{r.Health.Reasons, r.Conf.Has(model.OriginRole)}
	parts.Ready, parts.Warnings = readiness.ready, readiness.warnings
	parts.ReadyWithoutChains = func() error { return node.ReadyWithoutChains(readiness.problems()) }
	parts.Siblings, parts.Drain = others{r.Neighbours, r.OtherEdges(), r.Handover()}, r.Drain
	parts.Page, parts.Log, parts.Metrics = web.Dist(), r.Log, server.NewMetrics(r.Metrics)
	parts.Directory, parts.Promotions = r.directory, r.promoted
	parts.Pictures, parts.Thumbnails = r.pictures, thumbnail.NewDecisions(r.decideForViewer)
	parts.Stranded = r.stranded(r.watchClock(readiness.ready))
	if r.Conf.Site.Home {
		parts.Home, parts.Library = r.home, r.library
	}
	if r.headless != nil {
		r.headless(parts)
		return nil
	}
	parts.GateInfo = gateinfo.New(r.Watchers)
	r.parts.AddService("names of passes", parts.GateInfo.Run)
	load := overload.NewLoad(c.MaxEgress)
	parts.Load = load
	plays := newTrialPlays(r.Conf, r.Kit, r.Log)
	parts.Standing, parts.Plays = r.Trial, plays
	if r.IsRestart { // players have been waiting during the restart
		s := startingEdge{r.Trial, make(chan struct{})}
		parts.Standing = s
		r.parts.AddService("wait for the cluster", func(ctx context.Context) error {
			return s.run(ctx, func() bool { return r.canDecide(parts.Views) })
		})
	}

	r.OnReload(node.Reloadable{Settings: []string{"edge.max_egress_bytes"}, Prepare: func(c conf.Config) (func() error, error) {
		return func() error { load.SetMaxEgress(c.Edge.MaxEgress); return nil }, nil
	}})
	tls, err := r.PublicTLS(&r.parts, "edge certificate", c.TLS)
	if err != nil {
		return err
	}
	resetKey, err := r.OwnKey("quic-reset")
	if err != nil {
		return err
	}
	demo, err := readDemo(c.DemoFile)
	if err != nil {
		return err
	}
	look := watchpage.Look{Brand: r.Conf.Site.Brand(), WalletConnect: r.walletConnect()}
	if f := r.Conf.Site.LogoFile; f != "" {
		if look.Logo, err = os.ReadFile(f); err != nil {
			return fault.As("site.logo_file", fault.Invalid, err)
		}
	}
	s, err := server.New(server.Config{Look: look, SegmentURL: c.SegmentURL, Addr: c.Addr, TLS: tls, Node: r.Conf.Node.Name, PublicURL: c.PublicURL,
		Domains: c.Domains, MoreDomains: r.MoreDomains(), Zone: r.Conf.Cluster.Zone, Origins: c.AllowedOrigins, Demo: demo, ResetKey: resetKey, PerClient: c.PerClient, PerSession: c.PerSession,
		SiteURL: r.Conf.Site.URL, OwnURL: r.AnnouncedURL, Former: formerNames(&r.Conf),
		Proxies: c.TrustedProxies.Networks(), ProxyProtocol: c.ProxyProtocol, NoHTTP3: !c.HTTP3, Reno: c.CongestionControl == "reno",
		PerWallet: c.MaxPerWallet, NoGSO: conf.GSODisabled(), FixedProcessors: conf.ProcessorsSet(), Studio: (*listener.Studio)(r.Studio)}, parts)
	if err != nil {
		return err
	}

	if c.RedirectAddr != "" {
		if err := r.ServePlainHTTP(&r.parts, "edge.redirect_addr", c.RedirectAddr, redirectToHTTPS(&r.Conf)); err != nil {
			return err
		}
	}

	r.parts.AddService("trial plays", func(ctx context.Context) error { return plays.run(ctx, s.Addr()) })
	r.parts.AddService("storefront", func(ctx context.Context) error {
		return r.front.Run(ctx, storefront.Pages{Brand: look.Brand, Logo: look.Logo, Show: s.ShowStorefront})
	})
	r.parts.AddService("server for viewers", s.Run)
	r.parts.Viewers = &node.Viewers{Sessions: sessions, Requests: s.Requests, Moved: s.Moved, Players: s.Players, Reconnect: s.Reconnect, Load: load}
	r.Log.Info("edge listening", zap.String("addr", s.Addr()), zap.String("url", c.PublicURL))
	return nil
}

// CongestionControl returns this build's default for HTTP/3.
func CongestionControl() string { return listener.CongestionControl() }
