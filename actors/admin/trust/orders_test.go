package trust

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestLaterOrderWinsAndRemovalDropsOrders(t *testing.T) {
	r := Record{Drains: Orders{"a": {At: 5}, "b": {At: 5}, "c": {At: 5}}, Weights: Orders{"c": {At: 5, Percent: 10}, "d": {At: 9, Percent: 20}}}
	got := r.Merge(Record{Drains: Orders{"a": {At: 6, Done: true}, "b": {At: 4, Done: true}}, Removed: map[model.NodeName]Removal{"c": {At: 7}, "d": {At: 7}}})
	want := Record{Removed: got.Removed, Drains: Orders{"a": {At: 6, Done: true}, "b": {At: 5}}, Weights: Orders{"d": {At: 9, Percent: 20}}}
	if !got.Equal(want) || !got.Merge(r).Equal(want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestNewOrderReplacesOneFromAClockThatIsAhead(t *testing.T) {
	const ahead = 1 << 50
	if at := (Record{Drains: Orders{"a": {At: ahead}}}).nextAt("a"); at != ahead+1 {
		t.Errorf("dated %d", at)
	}
}

func TestEdgeCanOnlyFinishItsOwnOrders(t *testing.T) {
	r := Record{Drains: Orders{"a": {At: 5}, "b": {At: 5}}, Weights: Orders{"a": {At: 6, Percent: 10}}}
	claims := Record{Drains: Orders{"a": {At: 5, Done: true}, "b": {At: 5, Done: true}}, Weights: Orders{"a": {At: 7, Percent: 100, Done: true}}}
	if got, want := r.finishedBy("a", claims), (Record{Drains: Orders{"a": {At: 5, Done: true}}}); !got.Equal(want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestOldestOrdersAreDroppedAtTheLimit(t *testing.T) {
	all := Orders{}
	for i := range maxOrders + 1 {
		all[model.NodeName(fmt.Sprint(i))] = Order{At: int64(i + 1)}
	}
	if got := (Record{}).Merge(Record{Drains: all}).Drains; len(got) != maxOrders || got["0"].At != 0 || got["1"].At != 2 {
		t.Errorf("%d orders, the oldest %+v", len(got), got["0"])
	}
}

func TestLargestRecordFitsItsFileAndAMessage(t *testing.T) {
	tier.Slow(t)
	const now = 2_000_000_000_000
	name := func(i int) model.NodeName { return model.NodeName(fmt.Sprintf("%0*d", maxNameBytes-1, i)) } // a DNS label
	r := Record{Removed: map[model.NodeName]Removal{}, Drains: Orders{}, Weights: Orders{}}
	for i := range maxRemoved {
		r.Removed[name(i)] = Removal{At: now, NameServer: true}
	}
	for i := range maxOrders {
		r.Drains[name(maxRemoved+i)], r.Weights[name(maxRemoved+i)] = Order{At: now, Incarnation: now, Done: true}, Order{At: now, Percent: 100, Done: true}
	}
	file := filepath.Join(t.TempDir(), "trust.json")
	if err := open(t, Config{File: file}).learn(r); err != nil {
		t.Fatal(err)
	}
	if !open(t, Config{File: file}).Record().Equal(r) {
		t.Error("the record changed on disk")
	}
	if size := proto.Size(toWire(r)); size > 510<<10 {
		t.Errorf("message of %d bytes", size)
	}
}

func TestWeightAboveAHundredIsRejected(t *testing.T) {
	m := toWire(Record{Weights: Orders{"a": {At: 1}}})
	m.Weights[0].Percent = math.MaxUint32
	if _, err := fromWire(m); err == nil {
		t.Error("accepted")
	}
}

// alone is the membership of a node without others.
type alone struct {
	Members
	self model.Node
}

func (a alone) Self() model.Node { return a.self }
func (a alone) View() *membership.View {
	return &membership.View{Epoch: 1, Nodes: []model.Node{a.self}}
}

// calls records what a Follower is told.
type calls []string

func (c *calls) Drain(on bool)            { *c = append(*c, fmt.Sprint("drain ", on)) }
func (c *calls) AssumeWeight(percent int) { *c = append(*c, fmt.Sprint("assume ", percent)) }

func (c *calls) KeepWeight(percent int, known bool) error {
	*c = append(*c, fmt.Sprint("keep ", percent, " ", known))
	return nil
}

func (c *calls) want(t *testing.T, when string, want ...string) {
	t.Helper()
	if !slices.Equal(*c, want) {
		t.Fatalf("%s: told %q, want %q", when, *c, want)
	}
	*c = nil
}

// process starts the Sync of an incarnation of edge-1.
func process(t *testing.T, file string, incarnation uint64, told *calls) *Sync {
	t.Helper()
	s := NewSync(open(t, Config{File: file}), nil, alone{self: model.Node{Name: "edge-1", Incarnation: incarnation}}, zap.NewNop())
	must(t, s.Follow(told))
	return s
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestDrainOutlastsACrashButNotAnOrderlyStop(t *testing.T) {
	file, told := filepath.Join(t.TempDir(), "trust.json"), &calls{}
	must(t, process(t, file, 1, told).Drain(t.Context(), "edge-1", true))
	told.want(t, "drained", "drain true")
	must(t, process(t, file, 2, told).Stopping(t.Context()))
	told.want(t, "after a crash", "drain true")
	s := process(t, file, 3, told)
	told.want(t, "after a crash and a stop", "drain true")
	must(t, s.Drain(t.Context(), "edge-1", true))
	must(t, s.Stopping(t.Context()))
	told.want(t, "drained again", "drain true")
	process(t, file, 4, told)
	told.want(t, "after an orderly stop", "drain false")
}

func TestWeightIsStoredOnce(t *testing.T) {
	file, told := filepath.Join(t.TempDir(), "trust.json"), &calls{}
	s := process(t, file, 1, told)
	changed := s.store.Changed()
	must(t, s.SetWeight(t.Context(), "edge-1", 10))
	must(t, s.learn(Record{Drains: Orders{"edge-2": {At: 1}}}, "origin"))
	told.want(t, "ordered", "keep 10 false")
	select {
	case <-changed:
		t.Error("an order counts as a change of trust, which renews connections")
	default:
	}
	process(t, file, 2, told)
	told.want(t, "restarted", "keep 10 true")
}

func TestOtherNodesWordCountsUntilAnOriginAnswers(t *testing.T) {
	file, told := filepath.Join(t.TempDir(), "trust.json"), &calls{}
	s := process(t, file, 1, told)
	s.own.hearsay = Record{Drains: Orders{"edge-1": {At: math.MaxInt64}}, Weights: Orders{"edge-1": {At: math.MaxInt64}}}
	must(t, s.follow())
	told.want(t, "heard", "drain true", "assume 0")
	if raw, err := os.ReadFile(file); err != nil || strings.Contains(string(raw), "edge-1") {
		t.Errorf("on disk: %s, %v", raw, err)
	}
	s.dropHearsay()
	must(t, s.learn(Record{}, "origin"))
	told.want(t, "corrected", "drain false", "assume -1")
}
