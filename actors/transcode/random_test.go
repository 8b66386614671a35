package transcode

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Random submissions, ends, stalls and cancellations, on this node and on machines that come and go.
func TestEveryChunkEndsOnceAndNeverRunsConcurrently(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		now := start
		s := newState(rapid.IntRange(0, 3).Draw(t, "slots"), 0)
		running := map[uint64]run{}
		wanted := map[key]bool{}
		offers := uint64(100)
		apply := func(e event) {
			for _, ef := range s.apply(now, e) {
				switch ef := ef.(type) {
				case run:
					for _, r := range running {
						if r.Key == ef.Key || r.Slot == ef.Slot {
							t.Fatalf("%s while %s", ef, r)
						}
					}
					if ef.Attempt > maxAttempts {
						t.Fatalf("%s", ef)
					}
					running[ef.Lease] = ef
				case report:
					if !wanted[ef.Key] {
						t.Fatalf("%s for a chunk that was not submitted, or cancelled", ef)
					}
					delete(wanted, ef.Key)
				}
			}
		}
		end := func(e ran) {
			for lease := range running {
				delete(running, lease)
				e.Lease = lease
				apply(e)
				return
			}
		}
		offer := func(machine string) {
			offers++
			apply(offered{Slot: offers, Machine: model.NodeName(machine), MaxSource: 10})
		}
		t.Repeat(map[string]func(*rapid.T){
			"submit": func(t *rapid.T) {
				k := key{model.VideoID(rapid.SampledFrom([]string{"a", "b"}).Draw(t, "video")), rapid.IntRange(0, 3).Draw(t, "chunk")}
				wanted[k] = true
				apply(submitted{Key: k, Creator: string(k.Video), Home: k.Chunk == 3, Bytes: int64(k.Chunk)})
			},
			"offer":    func(t *rapid.T) { offer(rapid.SampledFrom([]string{"x", "y"}).Draw(t, "machine")) },
			"withdraw": func(t *rapid.T) { apply(withdrawn{Slot: offers}) },
			"done":     func(*rapid.T) { end(ran{}) },
			"fail":     func(*rapid.T) { end(ran{Failed: true}) },
			"refuse":   func(*rapid.T) { end(ran{Failed: true, Kind: fault.Invalid}) },
			"lose":     func(*rapid.T) { end(ran{Failed: true, Kind: fault.Unavailable}) },
			"wait": func(t *rapid.T) {
				now = now.Add(time.Duration(rapid.IntRange(1, 130).Draw(t, "s")) * time.Second)
				apply(ticked{})
			},
			"cancel": func(*rapid.T) {
				for k := range wanted {
					if k.Video == "a" {
						delete(wanted, k)
					}
				}
				apply(cancelled{"a"})
			},
		})
		for range 100 {
			now = now.Add(time.Minute)
			offer("z")
			end(ran{})
		}
		if len(wanted) > 0 || len(s.jobs) > 0 || len(s.videos) > 0 || len(s.creators) > 0 || !s.nextTick().IsZero() {
			t.Fatalf("after all runs: unfinished %v, jobs %v, served %v %v", wanted, s.jobs, s.videos, s.creators)
		}
	})
}
