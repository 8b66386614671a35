package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

const (
	// beforeLoss is how long most viewers have been watching.
	beforeLoss = 40 * time.Second
	// outage is three times what a player buffers.
	outage = 90 * time.Second
	// backWithin is the longest stall for the viewers of the lost region.
	backWithin = 15 * time.Second
	// cutOffWithin counts from the sale's receipt. It allows for a block, the distances and a busy machine.
	cutOffWithin = 3 * time.Second
)

// regionLoss is the scenario of -region-loss: the data centre in Frankfurt is cut off, with the origin, a watcher, a DNS
// server and an edge. The viewers in Frankfurt stay online.
type regionLoss struct {
	*lossWorld
	audience []visitor
	seller   visitor
	unlucky  visitor // wants a video that no edge has
	lostAt   time.Time
	mend     func() error
}

func showRegionLoss(ctx context.Context, o options) (wrong []string, err error) {
	w, err := newLossWorld(ctx, o)
	if err != nil {
		return nil, err
	}
	defer w.print(os.Stdout)

	l := &regionLoss{lossWorld: w}
	for _, step := range []func(context.Context) error{
		l.askDoctor, l.startDevices, l.seatAudience, l.cutOff, l.admitNewcomers, l.judgeAudience, l.sell, l.recover,
	} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	return w.wrong, nil
}

func (l *regionLoss) askDoctor(ctx context.Context) error {
	l.doctorSays(ctx, "losing eu-central would stop uploads", "losing us-east would stop nothing")
	return nil
}

func (l *regionLoss) doctorSays(ctx context.Context, all ...string) {
	edge := l.edges[singapore]
	config := filepath.Join(l.data(edge), "streamgate.yaml")
	out, _ := edge.Command(ctx, l.program(edge).Path, "doctor", "--config", config).CombinedOutput() // other checks may fail here

	for _, want := range all {
		l.check(strings.Contains(string(out), want), "doctor does not say %q:\n%s", want, out)
	}
}

func (l *regionLoss) seatAudience(context.Context) error {
	l.seller = visitor{name: "wallet in Washington", place: washington, video: l.film, wallet: 1}
	l.audience = []visitor{
		l.seller,
		{name: "lone wallet in Singapore", place: singapore, video: l.rarity, wallet: 2},
		{name: "wallet in Frankfurt", place: frankfurt, video: l.film, wallet: 3},
		{name: "passkey in Frankfurt", place: frankfurt, video: l.film, passkey: 1},
		{name: "passkey in Frankfurt, lease only in Singapore", place: frankfurt, video: l.rarity, passkey: 2},
	}
	for _, v := range l.audience {
		if _, err := l.arrive(v); err != nil {
			return err
		}
	}
	say("the audience watches")
	time.Sleep(beforeLoss)

	// Its edge has no time to fetch ahead, and depends on Washington's cache.
	late := visitor{name: "latecomer with a passkey in Singapore", place: singapore, video: l.film, passkey: 3}
	l.audience = append(l.audience, late)
	_, err := l.arrive(late)
	time.Sleep(5 * time.Second)
	return err
}

func (l *regionLoss) cutOff(context.Context) (err error) {
	for _, v := range l.audience {
		if _, err := l.look(v); err != nil {
			return err
		}
	}

	var rules []netlab.Rule
	for _, outside := range slices.Concat(l.edges[frankfurt+1:], l.viewers, l.resolvers) {
		for _, inside := range []host{l.origin, l.edges[frankfurt]} {
			rules = append(rules, outside.From(inside.Host), inside.From(outside.Host))
		}
	}
	l.mend, err = netlab.Drop(rules...)
	l.lostAt = time.Now()
	say("Frankfurt is cut off at %s", l.lostAt.UTC().Format(time.TimeOnly))
	return err
}

func (l *regionLoss) admitNewcomers(context.Context) error {
	row := l.table("Newcomers open the link and sign in:", "newcomer", "arrives after", "plays after")
	for _, v := range []visitor{
		{name: "new wallet in Washington", place: washington, video: l.film, wallet: 4},
		{name: "new wallet in Washington, lease only in Singapore", place: washington, video: l.rarity, wallet: 5},
		{name: "new passkey in Frankfurt", place: frankfurt, video: l.film, passkey: 4},
	} {
		arrival := time.Since(l.lostAt)
		took, err := l.arrive(v)
		l.check(err == nil, "%v", err)
		row(v.name, arrival, took)
	}

	l.unlucky = visitor{name: "visitor of a video that no edge has", place: singapore, video: l.unwatched}
	_, err := l.arrive(l.unlucky)
	return err
}

func (l *regionLoss) judgeAudience(context.Context) error {
	time.Sleep(time.Until(l.lostAt.Add(outage)))

	row := l.table("The audience since the loss:", "viewer", "played", "longest stall", "picture", "from")
	for _, v := range l.audience {
		s, err := l.look(v)
		if err != nil {
			return err
		}
		row(v.name, seconds(s.Played), seconds(s.LongestStall), fmt.Sprint(s.Height, "p"), s.Edge)

		var allowed time.Duration
		if v.place == frankfurt {
			allowed = backWithin
			l.check(!strings.HasPrefix(s.Edge, edgeName(frankfurt)), "%s has not changed edges", v.name)
		}
		l.check(seconds(s.LongestStall) <= allowed, "%s stalled for %.1f s: %s", v.name, s.LongestStall, s.Text)
		l.check(seconds(s.Played) >= outage-allowed-time.Second, "%s played only %.1f s", v.name, s.Played)
	}
	return nil
}

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }

func (l *regionLoss) sell(ctx context.Context) error {
	key := filepath.Join(l.dir, "seller.key")
	if err := writeFile(key, l.passes.wallets[l.seller.wallet].Key); err != nil {
		return err
	}
	buyer := l.passes.wallets[lossWallets].Address
	err := l.program(l.viewers[dublin]).JSON(ctx, nil, "contract", "transfer", l.passes.contract, buyer, fmt.Sprint(l.seller.wallet),
		"--json", "--key-file", key, "--rpc", l.chain.Local())
	if err != nil {
		return err
	}

	took, err := l.awaitState(l.seller, "revoked")
	if err != nil {
		return err
	}
	s, err := l.look(l.seller)
	l.check(took <= cutOffWithin && s.Height == 0, "the seller is cut off after %v, and has a picture of %dp", took, s.Height)
	l.table("A sale without the origin:", "the seller is cut off after")(took)
	return err
}

func (l *regionLoss) recover(ctx context.Context) error {
	l.doctorSays(ctx, "no origin has answered")
	s, err := l.look(l.unlucky)
	if err != nil {
		return err
	}
	l.check(strings.Contains(s.Text, "tries again by itself") && !strings.Contains(s.Text, "origin"), "the %s reads %q", l.unlucky.name, s.Text)

	if err := l.mend(); err != nil {
		return err
	}
	took, err := l.awaitState(l.unlucky, "active")
	if err != nil {
		return err
	}
	l.table("Frankfurt returns:", "the video that no edge had plays after")(took)

	for _, v := range l.audience {
		s, err := l.look(v)
		if err != nil {
			return err
		}
		l.check(v == l.seller || s.LongestStall == 0, "%s stalled for %.1f s when Frankfurt returned", v.name, s.LongestStall)
	}
	return nil
}
