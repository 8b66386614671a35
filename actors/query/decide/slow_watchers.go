package decide

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// slowFor is how long a watcher that gave no answer in time is asked last. All questions of a region go
// to its watcher first. If that one hangs or lags, the hedge and the way to a distant one together may
// take longer than sessions wait.
const slowFor = 10 * time.Second

// slowWatchers records when watchers last gave no answer in time. Safe for concurrent use.
type slowWatchers struct {
	mu    sync.Mutex // guards since
	since map[watcherOf]time.Time
}

// watcherOf is a watcher in its role for some chains. It may lag on one chain only.
type watcherOf struct {
	name   model.NodeName
	chains string
}

func (s *slowWatchers) note(name model.NodeName, chains []model.ChainID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.since == nil {
		s.since = map[watcherOf]time.Time{}
	}
	s.since[watcherOf{name, fmt.Sprint(chains)}] = time.Now()
}

// moveLast sorts the slow watchers to the end, the one that was slow most recently last.
func (s *slowWatchers) moveLast(watchers []model.Node, chains []model.ChainID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for w, at := range s.since {
		if time.Since(at) >= slowFor {
			delete(s.since, w)
		}
	}
	if len(s.since) == 0 {
		return
	}
	key := fmt.Sprint(chains)
	slices.SortStableFunc(watchers, func(a, b model.Node) int {
		return s.since[watcherOf{a.Name, key}].Compare(s.since[watcherOf{b.Name, key}])
	})
}
