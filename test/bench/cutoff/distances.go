package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// relayHost is the loopback address that nodes advertise. Their relays listen there.
	relayHost = "127.0.0.2"
	// The aims are this many ms above the limit that the distance sets.
	aimAboveP50, aimAboveP99 = 10.0, 75.0
	// overtakenWithin is the ms beyond P that the watcher needs to get the results of its reads.
	overtakenWithin = 10.0
	// settle lets the round trips that follow a grant end before the next sale.
	settle = 300 * time.Millisecond
)

// distance holds the round trips in ms: P to the provider, and E between watcher and edge.
type distance struct{ P, E float64 }

// distanceRow is the result of one case at one distance, in ms after the block's announcement reached
// the watcher.
type distanceRow struct {
	Case    string  `json:"case"`
	P       float64 `json:"provider_round_trip_ms"`
	E       float64 `json:"edge_round_trip_ms"`
	Limit   float64 `json:"limit_ms"`
	Stopped figures `json:"stopped_ms"` // the last edge serves nothing more
	Refused figures `json:"refused_ms"` // the last edge answers 403
	Met     bool    `json:"met"`
	// Overtaken holds the times of the sales whose block got a child within P. The watcher repeats their reads.
	Overtaken []float64 `json:"overtaken_ms"`
	OthersP99 float64   `json:"others_p99_ms"`
}

// sale holds the ms from a sale's block until the last probe was served nothing more, until it was refused,
// and until the next block.
type sale struct{ stopped, refused, nextBlock float64 }

// tradable is a token that can be taken from a wallet and given back.
type tradable interface {
	Take(ctx context.Context, w harness.Wallet) (model.BlockRef, error)
	Give(ctx context.Context, w harness.Wallet) (model.BlockRef, error)
}

// farFleet is a fleet with relays in front of its provider and between its nodes.
type farFleet struct {
	*fleet.Fleet
	provider, nodes line
	seller          harness.Wallet
}

// measureDistances measures each case at each distance.
func measureDistances(ctx context.Context, o options, out io.Writer) (err error) {
	wallets, err := fleet.NewWallets(1)
	if err != nil {
		return err
	}
	logs, err := os.MkdirTemp("", "cutoff-logs-")
	if err != nil {
		return err
	}
	f := &farFleet{seller: wallets[0]}
	ctx, cancel := context.WithCancel(ctx)
	defer func() {
		err = errors.Join(err, f.Close())
		cancel()
		f.provider.running.Wait()
		f.nodes.running.Wait()
		if err != nil {
			err = fmt.Errorf("%w (logs are in %s)", err, logs)
		} else {
			err = os.RemoveAll(logs)
		}
	}()
	say("starting a watcher and two edges behind relays")
	f.Fleet, err = fleet.Start(ctx, fleet.Config{Edges: 2, PerWallet: 64, Bin: filepath.Dir(harness.Binary()), Logs: logs, BlockTime: o.block,
		Configure: func(n *harness.Node) error {
			n.Config.Node.ChainRest = chainRest
			return f.addRelays(ctx, n)
		}}, wallets)
	if err != nil {
		return err
	}
	rows, err := f.measureCases(ctx, o.sales)
	if err != nil {
		return err
	}
	far := distance{60, 150}
	first, err := f.measureRow(ctx, "first viewer", far, far.E/2, o.sales, func(ctx context.Context) (sale, error) {
		return f.sellAsFirstViewer(ctx, far)
	})
	if err != nil {
		return err
	}
	woken, err := f.measureAfterRest(ctx, far, o.sales)
	if err != nil {
		return err
	}
	if rows = append(rows, first, woken); o.json {
		return json.NewEncoder(out).Encode(rows)
	}
	return printDistances(out, rows, o.sales)
}

// addRelays makes other nodes reach a node, and the node its provider, through relays.
func (f *farFleet) addRelays(ctx context.Context, n *harness.Node) error {
	c := &n.Config.Cluster
	c.AdvertiseHost = relayHost
	for _, addr := range []string{c.GossipAddr, c.ActorAddr, c.PeerAddr} {
		if _, err := f.nodes.relayTCP(ctx, c.Advertised(addr), addr); err != nil {
			return err
		}
	}
	if err := f.nodes.relayUDP(ctx, c.Advertised(c.GossipAddr), c.GossipAddr); err != nil {
		return err
	}
	chain := &n.Config.Chains[0]
	addr, err := f.provider.relayTCP(ctx, net.JoinHostPort("127.0.0.1", "0"), strings.TrimPrefix(chain.RPC[0], "http://"))
	chain.RPC = []string{"http://" + addr}
	return err
}

func (f *farFleet) setDistance(d distance) {
	f.provider.roundTrip.Store(int64(d.P * float64(time.Millisecond)))
	f.nodes.roundTrip.Store(int64(d.E * float64(time.Millisecond)))
}

// measureCases measures the sales of each kind of token.
func (f *farFleet) measureCases(ctx context.Context, sales int) (rows []distanceRow, err error) {
	tickets, err := f.Chain.DeployTickets(ctx, f.seller)
	if err != nil {
		return nil, err
	}
	coins, err := f.Chain.DeployCoins(ctx, f.seller)
	if err != nil {
		return nil, err
	}
	for _, c := range []struct {
		name  string
		gate  json.RawMessage
		token tradable
	}{
		{"named ERC-721", f.namingGate(), f.Chain},
		{"counted ERC-721", f.Chain.PassGate(), f.Chain},
		{"ERC-1155", tickets.Gate, tickets},
		{"ERC-20", coins.Gate, coins},
	} {
		some, err := f.measureCase(ctx, c.name, c.gate, c.token, sales)
		if err != nil {
			return nil, err
		}
		rows = append(rows, some...)
	}
	return rows, nil
}

// measureCase measures sales under a gate at each distance.
func (f *farFleet) measureCase(ctx context.Context, name string, gate json.RawMessage, token tradable, sales int,
) (rows []distanceRow, err error) {
	f.setDistance(distance{})
	seated := fmt.Appendf(nil, `{"seats_per_token":%d,%s`, len(f.Edges())*len(protocols()), gate[1:]) // one for each probe
	if err := f.SetGate(ctx, f.Video, seated); err != nil {
		return nil, err
	}
	probes, err := f.openProbes(ctx)
	if err != nil {
		return nil, err
	}
	for _, d := range []distance{{0, 0}, {60, 150}, {60, 300}} {
		row, err := f.measureRow(ctx, name, d, d.E/2, sales, func(ctx context.Context) (sale, error) {
			return f.sell(ctx, token, probes, settle)
		})
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	for _, p := range probes {
		err = errors.Join(err, f.Viewer().Close(ctx, p.session))
	}
	return rows, err
}

func (f *farFleet) namingGate() json.RawMessage {
	return bytes.Replace(f.Chain.PassGate(), []byte(`"min"`), []byte(`"token_ids":["`+f.seller.Holds[0]+`"],"min"`), 1)
}

func (f *farFleet) measureRow(ctx context.Context, name string, d distance, limit float64, sales int,
	sell func(context.Context) (sale, error)) (distanceRow, error) {
	say("%s, P = %.0f ms, E = %.0f ms", name, d.P, d.E)
	f.setDistance(d)
	var stopped, refused, overtaken, others []float64
	for range sales {
		s, err := sell(ctx)
		if err != nil {
			return distanceRow{}, fmt.Errorf("%s at %+v: %w", name, d, err)
		}
		// Our own subscription has no relay, so the watcher gets the block half a round trip later.
		took := s.stopped - d.P/2
		stopped, refused = append(stopped, took), append(refused, s.refused-d.P/2)
		if s.nextBlock <= d.P+overtakenWithin {
			overtaken = append(overtaken, took)
		} else {
			others = append(others, took)
		}
	}
	row := distanceRow{Case: name, P: d.P, E: d.E, Limit: limit, Stopped: summarise(stopped), Refused: summarise(refused),
		Overtaken: overtaken, OthersP99: summarise(others).P99}
	row.Met = row.Stopped.P50 <= row.Limit+aimAboveP50 && row.Stopped.P99 <= row.Limit+aimAboveP99
	return row, nil
}

// sellAsFirstViewer sells a named token of a contract that nobody has used, as soon as its holder is admitted.
func (f *farFleet) sellAsFirstViewer(ctx context.Context, d distance) (sale, error) {
	if err := f.Chain.NewPasses(ctx, f.seller); err != nil {
		return sale{}, err
	}
	if err := f.SetGate(ctx, f.Video, f.namingGate()); err != nil {
		return sale{}, err
	}
	time.Sleep(settle + time.Duration(d.E)*time.Millisecond) // for the gate and the mint to arrive
	session, err := watch(ctx, f.Cluster, f.Edges()[0].Base, f.seller)
	if err != nil {
		return sale{}, err
	}
	return f.sellAtOnce(ctx, session)
}

// sellAtOnce sells the pass of a session that has just opened, and closes it.
func (f *farFleet) sellAtOnce(ctx context.Context, session harness.Session) (sale, error) {
	proto := protocols()[0]
	s, err := f.sell(ctx, f.Chain, []*probe{{proto: proto, session: session, poll: connection(proto, f.TLS(), 0)}}, 0)
	return s, errors.Join(err, f.Viewer().Close(ctx, session))
}

// openProbes opens a session of the seller at each edge for each protocol.
func (f *farFleet) openProbes(ctx context.Context) (probes []*probe, err error) {
	f.Cluster.Video = string(f.Video)
	for i, edge := range f.Edges() {
		for _, proto := range protocols() {
			s, err := watch(ctx, f.Cluster, edge.Base, f.seller)
			if err != nil {
				return nil, err
			}
			probes = append(probes, &probe{edge: i, proto: proto, session: s, poll: connection(proto, f.TLS(), 0)})
		}
	}
	return probes, nil
}

// sell takes the seller's token and gives it back.
func (f *farFleet) sell(ctx context.Context, token tradable, probes []*probe, after time.Duration) (sale, error) {
	const file = "master.m3u8"
	ctx, cancel := context.WithTimeout(ctx, lossBound)
	defer cancel()
	refusals := make([]refusal, len(probes))
	for _, p := range probes {
		if err := wait.Within(ctx, regainBound, "the seller's session", func(ctx context.Context) error {
			status, _, _, err := get(ctx, p.poll, p.session.URL(file))
			if err == nil && status != http.StatusOK {
				err = fmt.Errorf("status %d", status)
			}
			return err
		}); err != nil {
			return sale{}, err
		}
	}
	time.Sleep(after)
	group, polling := errgroup.WithContext(ctx)
	for i, p := range probes {
		group.Go(func() (err error) {
			refusals[i], err = untilRefused(polling, p.poll, p.session.URL(file))
			return err
		})
	}
	var seen time.Time
	var block model.BlockRef
	group.Go(func() (err error) {
		block, err = token.Take(polling, f.seller)
		if err == nil {
			seen, err = f.Chain.Heads.At(polling, block.Number)
		}
		return err
	})
	if err := group.Wait(); err != nil {
		return sale{}, err
	}
	var stops, answers []float64
	for _, r := range refusals {
		stops, answers = append(stops, stats.Millis(r.stopped.Sub(seen))), append(answers, stats.Millis(r.at.Sub(seen)))
	}
	if _, err := token.Give(ctx, f.seller); err != nil {
		return sale{}, err
	}
	next, err := f.Chain.Heads.At(ctx, block.Number+1)
	return sale{slices.Max(stops), slices.Max(answers), stats.Millis(next.Sub(seen))}, err
}

func printDistances(w io.Writer, rows []distanceRow, sales int) error {
	fmt.Fprintf(w, "%d sales a row, in ms from the block's announcement at the watcher until the last edge serves nothing more\n\n", sales)
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(t, "case\tP\tE\tlimit\tp50\taim\tp99\taim\tmet\t403 p50\tovertaken\tp99 of the others\t")
	for _, r := range rows {
		fmt.Fprintf(t, "%s\t%.0f\t%.0f\t%.0f\t%.1f\t%.0f\t%.1f\t%.0f\t%t\t%.1f\t%.0f\t%.1f\t\n", r.Case, r.P, r.E, r.Limit,
			r.Stopped.P50, r.Limit+aimAboveP50, r.Stopped.P99, r.Limit+aimAboveP99, r.Met, r.Refused.P50, r.Overtaken, r.OthersP99)
	}
	return t.Flush()
}
