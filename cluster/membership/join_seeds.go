package membership

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"go.uber.org/zap"
)

const (
	// rejoinEvery is the pause between rounds. After a partition heals, views are complete again within
	// 0.2 to 0.8 s.
	rejoinEvery = 2 * time.Second
	// maxJoinsPerRound bounds the joins of one round. A dead peer costs streamTimeout.
	maxJoinsPerRound = 4
)

// rejoin keeps joining seeds and the last known addresses of nodes that are not alive. Without it
// memberlist does not heal a partition.
func (m *Members) rejoin(ctx context.Context) {
	for ctx.Err() == nil {
		targets := m.state.joinTargets(m.cfg.Seeds)
		rand.Shuffle(len(targets), func(i, j int) { targets[i], targets[j] = targets[j], targets[i] })
		for _, addr := range append(targets[:min(len(targets), maxJoinsPerRound)], m.oneKnown(targets)...) {
			if ctx.Err() != nil || m.left.Load() {
				return
			}
			if m.allJoined(ctx, addr) {
				continue
			}
			_, err := m.list.Join([]string{addr})
			m.metrics.joined(err == nil)
			if err != nil {
				m.log.Debug("join failed", zap.String("peer", addr), zap.Error(err))
				continue
			}
			m.state.noteJoined(addr)
		}
		pause := rejoinEvery
		if m.View().Epoch == 0 {
			pause /= 10 // not joined yet: a seed may be starting
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause + rand.N(pause/4)):
		}
	}
}

// oneKnown picks an address of AlsoCall where no node is alive. Many may be dead, and must not delay the other targets.
func (m *Members) oneKnown(targets []string) []string {
	if m.known == nil {
		return nil
	}

	absent := slices.DeleteFunc(m.known(), func(addr string) bool { return slices.Contains(targets, addr) || m.state.isJoined(addr) })
	if len(absent) == 0 {
		return nil
	}
	return []string{absent[rand.IntN(len(absent))]}
}

// allJoined reports whether nodes are alive at all addresses of a seed's host name. A join is a full
// exchange of states, too expensive to repeat for nothing.
func (m *Members) allJoined(ctx context.Context, addr string) bool {
	all, err := lookup(ctx, addr)
	if err != nil {
		return false // Join will report the error
	}
	for _, a := range all {
		if !m.state.isJoined(a.String()) {
			return false
		}
	}
	return true
}
