package statistics

import (
	"container/heap"
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// viewersBatch is for how many videos the viewers are read in one query.
const viewersBatch = 100

// addTopVideos adds the most watched videos to the library's analytics, and what the others account for.
func (s *Store) addTopVideos(ctx context.Context, q Query, out *model.Analytics) error {
	spans := s.spans(q.Period)
	ranked, err := s.rank(spans, q.ByPlays)
	if err != nil {
		return err
	}

	var other, known model.Remainder
	for ranked.Len() > 0 && len(out.TopVideos) < q.Top {
		v := heap.Pop(ranked).(rankedVideo)
		title, err := s.videos.Title(v.id)
		if fault.KindOf(err) == fault.NotFound {
			continue // deleted, and not erased yet
		}
		if err != nil {
			return err
		}

		figures := model.Figures{Plays: v.plays, WatchSeconds: v.seconds}
		out.TopVideos = append(out.TopVideos, model.VideoFigures{Video: v.id, Title: title, Figures: figures})
		known.Plays, known.WatchSeconds = known.Plays+v.plays, known.WatchSeconds+v.seconds
	}
	for _, v := range ranked.videos {
		other.Plays, other.WatchSeconds = other.Plays+v.plays, other.WatchSeconds+v.seconds
	}
	known.Plays, known.WatchSeconds = known.Plays+other.Plays, known.WatchSeconds+other.WatchSeconds

	if other != (model.Remainder{}) {
		out.OtherVideos = &other
	}
	// The rankings are read after the totals, and may have a newer report.
	all := out.Totals
	deleted := model.Remainder{Plays: all.Plays - min(all.Plays, known.Plays), WatchSeconds: all.WatchSeconds - min(all.WatchSeconds, known.WatchSeconds)}
	if deleted != (model.Remainder{}) {
		out.DeletedVideos = &deleted
	}
	for some := range slices.Chunk(out.TopVideos, viewersBatch) {
		if err := ctx.Err(); err != nil {
			return fault.As("origin/events/statistics.addTopVideos", fault.Unavailable, err)
		}
		if err := s.addViewers(some, spans); err != nil {
			return err
		}
	}
	return nil
}

type rankedVideo struct {
	id             model.VideoID
	plays, seconds uint64
}

// ranking is a heap with the most watched video on top. Most queries need ten of thousands, and sorting all would take
// a fifth of their time.
type ranking struct {
	videos  []rankedVideo
	byPlays bool
}

// Len implements heap.Interface.
func (r *ranking) Len() int { return len(r.videos) }

// Swap implements heap.Interface.
func (r *ranking) Swap(i, j int) { r.videos[i], r.videos[j] = r.videos[j], r.videos[i] }

// Push implements heap.Interface.
func (r *ranking) Push(v any) { r.videos = append(r.videos, v.(rankedVideo)) }

// Pop implements heap.Interface.
func (r *ranking) Pop() any {
	last := r.videos[len(r.videos)-1]
	r.videos = r.videos[:len(r.videos)-1]
	return last
}

// Less implements heap.Interface.
func (r *ranking) Less(i, j int) bool {
	a, b := &r.videos[i], &r.videos[j]
	switch {
	case a.plays != b.plays && (r.byPlays || a.seconds == b.seconds):
		return a.plays > b.plays
	case a.seconds != b.seconds:
		return a.seconds > b.seconds
	}
	return a.id < b.id
}

// rank returns the plays and watch time of all videos that were watched in some spans.
func (s *Store) rank(spans []span, byPlays bool) (*ranking, error) {
	rows, err := s.rankings.Get(namesOf(spans))
	if err != nil {
		return nil, err
	}

	r := &ranking{byPlays: byPlays}
	places := map[string]int{} // in r.videos
	add := func(id []byte, t tally) {
		at, isKnown := places[string(id)]
		if !isKnown {
			at = len(r.videos)
			r.videos = append(r.videos, rankedVideo{id: model.VideoID(id)})
			places[string(r.videos[at].id)] = at
		}
		r.videos[at].plays += t.plays
		r.videos[at].seconds += t.seconds
	}
	for _, raw := range rows {
		if err := eachTally(raw, add); err != nil {
			return nil, err
		}
	}

	heap.Init(r)
	return r, nil
}

// readRankings returns the shards of each named span, one after the other. That is a valid row too.
func (s *Store) readRankings(names []string) (map[string][]byte, error) {
	keys := make([]string, 0, len(names)*rankingShards)
	for _, name := range names {
		for shard := range rankingShards {
			keys = append(keys, rankingKey(span{name: name}, shard))
		}
	}

	shards := make([][]byte, len(keys))
	err := s.read(keys, func(i int, raw []byte) error {
		shards[i] = slices.Clone(raw)
		return nil
	})

	rows := make(map[string][]byte, len(names))
	for i, name := range names {
		rows[name] = slices.Concat(shards[i*rankingShards : (i+1)*rankingShards]...)
	}
	return rows, err
}

// addViewers sets the viewers of videos, which rankings do not have.
func (s *Store) addViewers(videos []model.VideoFigures, spans []span) error {
	keys, all := make([]string, 0, len(videos)*len(spans)), make([]sums, len(videos))
	for i, v := range videos {
		all[i] = sums{}
		for _, of := range spans {
			keys = append(keys, videoKey(v.Video, of))
		}
	}
	err := s.read(keys, func(i int, raw []byte) error {
		return eachTally(raw, func(name []byte, t tally) {
			switch string(name) {
			case totalName, saltedName, earlierName:
				all[i/len(spans)].add(string(name), t)
			}
		})
	})
	for i := range videos {
		videos[i].Viewers = all[i].total().Viewers
	}
	return err
}
