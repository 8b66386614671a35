package apimodel

import (
	"errors"
	"flag"
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	defaultSeed  = 14 // reaches every situation
	defaultSteps = 450
)

var (
	firstSeed = flag.Uint64("seed", defaultSeed, "the first seed")
	runs      = flag.Uint64("runs", 1, "number of seeds, each with its own cluster")
	steps     = flag.Int("steps", defaultSteps, "random steps for each seed")
	patience  = flag.Duration("patience", wait.HangBound, "how long to wait for work in the background")
	keepGoing = flag.Bool("keep-going", false, "continue after a disagreement; later ones may result from it")
)

func TestClusterAgreesWithTheModel(t *testing.T) {
	tier.Slow(t)
	films := makeFilms(t)
	for i := range *runs {
		seed := *firstSeed + i
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { run(t, seed, films) })
	}
}

func run(t *testing.T, seed uint64, films [][]byte) {
	w := newWorld(seed)
	c := start(t, w, films)
	var history strings.Builder
	for s := range w.sequence(*steps) {
		fmt.Fprintf(&history, "%4d  %s\n", w.steps, s.text)
		err := s.run(c)
		if err == nil || *keepGoing {
			err = errors.Join(err, c.compareStep())
		}
		if (err == nil || *keepGoing) && s.compareAll {
			err = errors.Join(err, c.compareAll())
		}
		if err == nil {
			continue
		}
		t.Errorf("seed %d: steps, with the status that the model expects:\n%s\nafter step %d: %s", seed, &history, w.steps, w.withNames(err))
		history.Reset()
		if !*keepGoing || errors.Join(c.origin.Crashed(), c.edge.Crashed()) != nil {
			break
		}
	}
	if t.Failed() {
		t.Logf("repeat it with: make api-model SEED=%d N=1 STEPS=%d", seed, *steps)
		return
	}
	t.Logf("seed %d: %d steps agree with the model: %d grants, %d uploads, %d viewer sessions, %d of %d situations",
		seed, w.steps, len(w.grants), len(w.uploads), len(w.sessions), len(w.reached), len(situations))
}

// withNames replaces the origin's ids in a message with the names that the steps use.
func (w *world) withNames(err error) string {
	var pairs []string
	add := func(id, name string) {
		if id != "" {
			pairs = append(pairs, id, name)
		}
	}
	for _, g := range w.grants {
		add(g.id, g.name)
	}
	for _, v := range w.videos {
		add(v.id, v.name)
	}
	for _, u := range w.uploads {
		add(u.id, u.name)
	}
	return strings.NewReplacer(pairs...).Replace(err.Error())
}
