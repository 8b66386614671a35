package node

import (
	"context"
	"fmt"
	"net"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/handover"
)

// Restart has the node build its roles again, with the settings that its data has then. Its public ports stay open, so
// players wait as they do during a switch of releases. It returns at once.
func (b *Base) Restart() {
	select {
	case b.restart <- struct{}{}:
	default: // requested already
	}
}

// awaitRestart is the service that ends the node's run for Restart.
func (b *Base) awaitRestart(ctx context.Context) error {
	handover.CloseHeld() // the roles have taken what the last restart held for them

	select {
	case <-ctx.Done():
		return nil
	case <-b.restart:
	}

	handover.Hold(func(addr string) bool {
		return slices.ContainsFunc(b.Conf.Listeners(), func(l conf.Listener) bool { return portOf(l.Addr) == portOf(addr) })
	})
	return fmt.Errorf("the settings have changed: %w", ErrChanged)
}

// follow notes what the node was before; nil at the start of the process.
func (b *Base) follow(before *conf.Config) {
	b.IsRestart = before != nil || handover.Current() != nil
	if before == nil {
		return
	}

	for _, c := range b.Conf.Chains {
		if !slices.ContainsFunc(before.Chains, func(was conf.Chain) bool { return was.ID == c.ID }) {
			b.AddedChains = append(b.AddedChains, c.ID)
		}
	}
}

func portOf(addr string) string {
	_, port, _ := net.SplitHostPort(addr) // validated
	return port
}
