package shop

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// deploymentWait is how long a gate waits for a pass. Commands give up on a request after 30 s.
	deploymentWait = 15 * time.Second
	// watcherLag is how long a watcher may need for the block in which a pass was deployed.
	watcherLag = 2 * time.Second
	// newFor is how long after its creation a pass may be in such a block.
	newFor    = time.Minute
	gateAgain = 250 * time.Millisecond
)

// CheckOnceDeployed checks a gate, and waits a little if it names a pass that is still on its way to the chain. Scripts
// create a pass and set its gate in one go.
func (s *Handlers) CheckOnceDeployed(
	ctx context.Context, gate json.RawMessage, check func(context.Context, json.RawMessage) ([]model.GateFault, error),
) ([]model.GateFault, error) {
	faults, err := check(ctx, gate)
	if len(faults) == 0 || s.Passes == nil {
		return faults, err
	}

	pending, isNew := s.newPassesIn(gate)
	for until := time.Now().Add(deploymentWait); pending != "" && pauseBefore(ctx, until); {
		pending, _ = s.newPassesIn(gate)
	}
	if pending != "" {
		faults[0].Detail = fmt.Sprintf("the pass %.60q is still being deployed: try again once 'streamgate passes list' shows it as done", pending)
		return faults, nil
	}

	for until := time.Now().Add(watcherLag); isNew && len(faults) > 0 && pauseBefore(ctx, until); {
		faults, err = check(ctx, gate)
	}
	return faults, err
}

// newPassesIn returns the name of a gate's pass that is not deployed yet, if any, and whether a watcher may not know one.
func (s *Handlers) newPassesIn(gate json.RawMessage) (pending string, isNew bool) {
	for _, ref := range s.Offers.Parsed(gate).Rule.Contracts() {
		c, err := s.Passes.Collections.Get(ref.Contract)
		switch {
		case err != nil || c.Chain != ref.Chain || c.State == passes.Failed:
		case c.State != passes.Done:
			return c.Name, true
		case time.Since(c.CreatedAt) < newFor:
			isNew = true
		}
	}
	return "", isNew
}

// pauseBefore pauses between two attempts, and reports whether there is time for another.
func pauseBefore(ctx context.Context, deadline time.Time) bool {
	select {
	case <-time.After(gateAgain):
		return time.Now().Before(deadline)
	case <-ctx.Done():
		return false
	}
}
