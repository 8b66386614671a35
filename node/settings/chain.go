package settings

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node/doctor"
	"github.com/streamgate/streamgate/origin/api/setup"
)

const (
	// Each chain and each provider is polled for ever.
	maxChains    = 8
	maxProviders = 8
	// maxText is far above the length of any address, key or password.
	maxText = 2_000
)

// SetChain adds a chain, or replaces its providers and its daily limit.
func (s *Service) SetChain(ctx context.Context, id model.ChainID, in setup.ChainEntry) (setup.Detail, error) {
	detail := setup.Detail{"chain": fmt.Sprint(id)}
	var untested map[int]string

	edit := func(next *studio.Settings) error {
		if len(chainIn(s.file, id).RPC) > 0 && !in.Force {
			return errOverridden("the providers of this chain (chains[].rpc)")
		}

		saved := next.Chain(id)
		urls, typed, err := readProviders(in.Providers, saved.RPC)
		if err != nil {
			return err
		}
		limit, err := s.readLimit(id, in, saved.DailyLimit)
		if err != nil {
			return err
		}

		untested = typed
		entry := studio.Chain{ID: id, RPC: urls, DailyLimit: limit}
		detail["hosts"] = strings.Join(hostsOf(entry.RPC), " ")
		detail["new_hosts"] = strings.Join(hostsOf(slices.Sorted(maps.Values(untested))), " ")
		detail["daily_limit"] = entry.DailyLimit
		return putChain(next, entry)
	}
	test := func(ctx context.Context, c conf.Config) error { return testProviders(ctx, chainIn(c, id), untested) }

	return detail, s.carryOut(ctx, change{edit: edit, test: test, use: s.node.UseChains})
}

// RemoveChain deletes a chain's entry.
func (s *Service) RemoveChain(ctx context.Context, id model.ChainID) (setup.Detail, error) {
	const op = "node/settings.RemoveChain"
	edit := func(next *studio.Settings) error {
		if next.Chain(id).ID == 0 {
			return fault.New(op, fault.NotFound, "the studio has not set up chain %d", id)
		}
		next.Chains = slices.DeleteFunc(next.Chains, func(c studio.Chain) bool { return c.ID == id })

		isGone := len(chainIn(next.Apply(s.file), id).RPC) == 0
		if why := s.node.WhyNeeded(id); isGone && why != "" {
			return fault.New(op, fault.Conflict, "%s", why)
		}
		return nil
	}
	return setup.Detail{"chain": fmt.Sprint(id)}, s.carryOut(ctx, change{edit: edit, use: s.node.UseChains})
}

func putChain(next *studio.Settings, entry studio.Chain) error {
	if i := slices.IndexFunc(next.Chains, func(c studio.Chain) bool { return c.ID == entry.ID }); i >= 0 {
		next.Chains[i] = entry
		return nil
	}
	if len(next.Chains) >= maxChains {
		return fault.New("node/settings.putChain", fault.Conflict, "the studio can set up %d chains: remove one first", maxChains)
	}

	// New passes go to the first chain by default, which must not be the test network that the owner began with.
	at := slices.IndexFunc(next.Chains, func(c studio.Chain) bool { return chains.IsTest(c.ID) })
	if at < 0 || chains.IsTest(entry.ID) {
		at = len(next.Chains)
	}
	next.Chains = slices.Insert(next.Chains, at, entry)
	return nil
}

// readProviders returns the URLs of all entries. typed has the new ones, keyed by the index of their entry.
func readProviders(entries []setup.ProviderEntry, saved []string) (all []string, typed map[int]string, _ error) {
	if len(entries) == 0 || len(entries) > maxProviders {
		return nil, nil, invalid("/providers", "enter 1 to %d providers", maxProviders)
	}

	typed = map[int]string{}
	for i, e := range entries {
		var urls []string
		switch field := fmt.Sprintf("/providers/%d", i); {
		case e.URL != "" && e.Host != "":
			return nil, nil, invalid(field, "want either the url of a new provider, or the host of a saved one")

		case e.Host != "":
			urls = slices.DeleteFunc(slices.Clone(saved), func(u string) bool { return !strings.EqualFold(hostOf(u), e.Host) })
			if len(urls) == 0 {
				return nil, nil, invalid(field+"/host", "no saved provider has this host: enter its whole URL, with the key")
			}

		default:
			address, ok := readURL(e.URL)
			if !ok { // the text is not quoted, because it may be a key
				return nil, nil, invalid(field+"/url", "enter the provider's whole URL with its key, beginning with https:// or wss://")
			}
			urls = []string{address}
			typed[i] = address
		}

		for _, u := range urls {
			if !slices.Contains(all, u) {
				all = append(all, u)
			}
		}
	}

	if len(all) > 2*maxProviders { // an https and a wss URL each
		return nil, nil, invalid("/providers", "these providers have %d URLs, limit %d", len(all), 2*maxProviders)
	}
	return all, typed, nil
}

// readURL accepts a provider's URL as people paste it.
func readURL(text string) (string, bool) {
	text = unwrap(text)
	u, err := url.Parse(text)
	if err != nil || len(text) > maxText || u.Hostname() == "" || strings.ContainsFunc(text, unicode.IsSpace) {
		return "", false
	}

	u.Host = strings.ToLower(u.Host)
	return u.String(), slices.Contains([]string{"https", "wss", "http", "ws"}, u.Scheme)
}

func (s *Service) readLimit(id model.ChainID, in setup.ChainEntry, saved string) (string, error) {
	text := strings.TrimSpace(in.DailyLimit)
	if text == "" {
		return cmp.Or(saved, studio.DefaultDailyLimit(id)), nil
	}

	wei, ok := evm.ParseCoins(text)
	if !ok || wei.Sign() == 0 {
		return "", invalid("/daily_limit", "enter an amount of the chain's coin above 0, with a decimal point, such as 0.01")
	}

	inFile, _ := s.file.Origin.Claims.Limits() // validated
	if inFile[id] != nil && inFile[id].Cmp(wei) != 0 && !in.Force {
		return "", errOverridden("this limit (origin.claims.daily_limits)")
	}
	return evm.Coins(wei), nil
}

// testProviders asks the new providers what a watcher will ask. Saved ones are not tested: an expired key must not keep
// the owner from adding a second provider.
func testProviders(ctx context.Context, chain conf.Chain, typed map[int]string) error {
	chain.Quorum, chain.Budgets = 0, nil // they need the other providers

	failures := make([]error, maxProviders)
	var tests sync.WaitGroup
	for i, address := range typed {
		one := chain
		one.RPC = []string{address}
		tests.Go(func() {
			if err := doctor.TryChain(ctx, one); err != nil {
				failures[i] = invalid(fmt.Sprintf("/providers/%d/url", i), "the provider failed the test, so nothing was changed: %s", explainProvider(err))
			}
		})
	}

	tests.Wait()
	return cmp.Or(failures...)
}

var otherChain = regexp.MustCompile(`serves chain (\d+), not (\d+)`)

// explainProvider puts the two usual slips into an owner's words.
func explainProvider(err error) string {
	text := fault.Detail(err)
	if strings.Contains(text, "invalid character '<'") {
		return "this address has a web page. Copy the endpoint's URL from it, which may be called HTTPS or RPC URL"
	}

	match := otherChain.FindStringSubmatch(text)
	if match == nil {
		return text
	}

	nameOf := func(digits string) string {
		id, _ := strconv.ParseUint(digits, 10, 64) // we have printed it
		return nameChain(conf.Chain{ID: model.ChainID(id)}).Name
	}
	return fmt.Sprintf("this URL is for %s, not for %s", nameOf(match[1]), nameOf(match[2]))
}

func checkPayingKey(file string) error {
	if file == "" {
		return nil
	}

	raw, err := textfile.ReadFile(file)
	if err != nil {
		return err
	}
	if _, err := operator.KeyFromHex(strings.TrimSpace(string(raw))); err != nil {
		return fault.New("node/settings.checkPayingKey", fault.Invalid, "%s has no valid key", file)
	}
	return nil
}

// haveSameChains reports whether two configurations follow the same chains, and pay on the same ones.
func haveSameChains(a, b conf.Config) bool {
	paidInA, _ := a.Origin.Claims.Limits() // validated
	paidInB, _ := b.Origin.Claims.Limits()
	return slices.EqualFunc(a.Chains, b.Chains, func(x, y conf.Chain) bool {
		return x.ID == y.ID && (paidInA[x.ID] == nil) == (paidInB[y.ID] == nil) && (x.Guard == nil) == (y.Guard == nil)
	})
}

// chainIn returns a chain's entry; zero if there is none.
func chainIn(c conf.Config, id model.ChainID) conf.Chain {
	if i := slices.IndexFunc(c.Chains, func(chain conf.Chain) bool { return chain.ID == id }); i >= 0 {
		return c.Chains[i]
	}
	return conf.Chain{}
}

// hostOf returns the part of a provider's URL that is no secret.
func hostOf(address string) string { return chains.Provider{HTTP: address}.Host() }

func hostsOf(addresses []string) []string {
	hosts := []string{}
	for _, address := range addresses {
		if host := hostOf(address); !slices.Contains(hosts, host) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}
