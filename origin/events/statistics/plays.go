package statistics

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Plays returns how often each of some videos was played in a period.
func (s *Store) Plays(videos []model.VideoID, p Period) (map[model.VideoID]uint64, error) {
	spans, plays := s.spans(p), make(map[model.VideoID]uint64, len(videos))
	keys := make([]string, 0, len(videos)*len(spans))
	for _, id := range videos {
		plays[id] = 0
		for _, of := range spans {
			keys = append(keys, videoKey(id, of))
		}
	}
	err := s.read(keys, func(i int, raw []byte) error {
		return eachTally(raw, func(name []byte, t tally) {
			if string(name) == totalName {
				plays[videos[i/len(spans)]] += t.plays
			}
		})
	})
	return plays, fault.Wrap("origin/events/statistics.Plays", err)
}
