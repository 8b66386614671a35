//go:build !edge

package doctor

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

const (
	// readWithin bounds the reading of an account, which takes several calls and may fail over.
	readWithin = 3 * answerWithin
	// maxReportBytes is far above the kilobyte that a chain's status takes.
	maxReportBytes = 1 << 20
)

// checkPayments checks each chain on which the origin pays. It reads the balance from the chain, so that a top-up
// shows at once. Only a running origin knows the budget and the waiting steps.
func checkPayments(ctx context.Context, c conf.Config) (out []cli.Finding) {
	raw, _ := textfile.ReadFile(c.Origin.Claims.KeyFile)
	key, keyErr := operator.KeyFromHex(strings.TrimSpace(string(raw)))
	limits, err := c.Origin.Claims.Limits()
	if keyErr != nil || err != nil {
		return nil // nobody pays, or the checks of the settings report it
	}
	running := askPayments(ctx, c.Admin.Addr)
	for _, ch := range c.Chains {
		if limits[ch.ID] == nil {
			continue
		}
		s := paystatus.Status{Chain: ch.ID}
		i := slices.IndexFunc(running, func(r paystatus.Status) bool { return r.Chain == ch.ID })
		if i >= 0 {
			s = running[i]
		}
		err := withPayer(ctx, ch, key, func(ctx context.Context, p *payer.Payer) error {
			funds, err := readFunds(ctx, p)
			if err == nil {
				s.Funds = paystatus.FundsOf(funds)
			}
			return err
		})
		account := s
		account.Account, account.DailyLimit = evm.Checksum(key.Address()), paystatus.Wei{N: limits[ch.ID]}
		out = append(out, checkBalance(account, err)...)
		if i >= 0 {
			out = append(out, checkSpending(s)...)
			out = append(out, checkRoles(s, account.Account)...)
		} else {
			out = append(out, good(paymentsOn(ch.ID),
				"roles, budget and waiting steps are not checked: only the leading origin knows them, while it runs"))
		}
	}
	return out
}

func paymentsOn(chain model.ChainID) string { return fmt.Sprintf("payments on %d", chain) }

func checkBalance(s paystatus.Status, readErr error) []cli.Finding {
	what := fmt.Sprintf("balance on %d", s.Chain)
	if readErr != nil {
		return []cli.Finding{bad(what, "check that a provider in chains[].rpc, or under Setup in the studio, can be reached from here",
			"%s cannot be read: %s", s.Account, fault.Detail(readErr))}
	}
	return findingsOf(what, paymonitor.Rules{Status: s}.CheckBalance(time.Now()), s.Account+" has "+s.DescribeBalance())
}

// checkSpending checks what a running origin has reported.
func checkSpending(s paystatus.Status) []cli.Finding {
	now := time.Now()
	warnings := append(paymonitor.Rules{Status: s}.CheckBudget(), paymonitor.Rules{Status: s}.CheckLinks(0)...)
	budget := findingsOf(fmt.Sprintf("daily limit on %d", s.Chain), warnings, s.DescribeBudget())
	return append(budget, findingsOf(paymentsOn(s.Chain), paymonitor.Rules{Status: s}.CheckWaits(now), "waiting: "+s.DescribeWaits(now))...)
}

// checkRoles checks the roles that a running origin has read. configured is the account of the key in the file.
func checkRoles(s paystatus.Status, configured string) []cli.Finding {
	what := fmt.Sprintf("roles on %d", s.Chain)
	warnings := paymonitor.Rules{Status: s}.CheckRoles()
	switch {
	case s.Account != configured:
		return []cli.Finding{warn(what, "restart the origin once the new key has its roles (docs/runbooks/change-paying-key.md)",
			"the origin still pays with %s, but origin.claims.key_file has the key of %s", s.Account, configured)}
	case len(warnings) == 0 && s.Roles.Unread > 0:
		return []cli.Finding{warn(what, "try again in a minute, or check the providers with streamgate chain status",
			"the origin has read those of only %d of %d collections", s.Roles.Read, s.Roles.Read+s.Roles.Unread)}
	}
	return findingsOf(what, warnings, fmt.Sprintf("the paying key has all roles in its collections (%d)", s.Roles.Read))
}

// findingsOf makes a finding of each warning, or one that says that all is well.
func findingsOf(what string, warnings []paystatus.Warning, well string) (out []cli.Finding) {
	if len(warnings) == 0 {
		return []cli.Finding{good(what, "%s", well)}
	}
	for _, w := range warnings {
		if w.Urgent {
			out = append(out, bad(what, w.Fix, "%s", w.Says))
		} else {
			out = append(out, warn(what, w.Fix, "%s", w.Says))
		}
	}
	return out
}

// withPayer runs a payer like the origin's while use reads through it. Without payments, it signs and sends nothing.
func withPayer(ctx context.Context, ch conf.Chain, key operator.Key, use func(context.Context, *payer.Payer) error) error {
	c, err := chains.New(chains.Config(ch))
	if err != nil {
		return err
	}
	reg := prometheus.NewRegistry()
	pool, err := provider.New(provider.Config{Chain: c, Dial: provider.Dialer(c, rpc.NewMetrics(reg))},
		zap.NewNop(), provider.NewMetrics(reg))
	if err != nil {
		return err
	}
	failover := pool.Failover()
	defer failover.Close()
	p := payer.New(sender.Config{Chain: c, Providers: failover, Signer: key, Log: zap.NewNop()})
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithTimeout(ctx, readWithin)
	defer cancel()
	running.Go(func() { _ = p.Run(ctx, nil) }) // returns no error
	return use(ctx, p)
}

// readFunds waits until a new payer has read its account, which it does after it has read the head.
func readFunds(ctx context.Context, p *payer.Payer) (model.Funds, error) {
	for p.Funds().Balance == nil {
		if _, err := p.Head(ctx); err != nil {
			return model.Funds{}, err
		}
	}
	return p.Funds(), nil
}

// askPayments asks the node's admin port. It returns nothing if the node is stopped, or is a standby.
func askPayments(ctx context.Context, adminAddr string) []paystatus.Status {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+adminAddr+"/payments", nil)
	if err != nil {
		return nil
	}
	resp, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req) // without a proxy
	if err != nil {
		return nil
	}
	defer resp.Body.Close()
	var report paystatus.Report
	if resp.StatusCode != http.StatusOK || json.NewDecoder(io.LimitReader(resp.Body, maxReportBytes)).Decode(&report) != nil {
		return nil
	}
	return report.Chains
}
