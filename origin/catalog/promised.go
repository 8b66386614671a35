package catalog

import (
	"encoding/json"

	"github.com/streamgate/streamgate/internal/model"
)

// Promised is a gated video, and how near it is to its buyers.
type Promised struct {
	ID        model.VideoID
	Gate      json.RawMessage // must not be changed
	Series    model.SeriesID
	Free      bool
	Playable  bool
	Available bool // viewers can watch it, or see its announcement
	Draft     bool // they will not, without another step by the creator
	Void      bool // a draft whose file has failed, or a show that has ended with nothing recorded
}

func (v Promised) stage() stage {
	switch {
	case v.Void:
		return void
	case v.Draft:
		return draft
	case v.Playable:
		return playing
	case v.Available:
		return available
	}
	return coming
}

// Promised returns them newest first, without those of test keys. It reads nothing from disk.
func (c *Catalog) Promised() (out []Promised) {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()

	for _, e := range c.index.newest {
		if e.isForSale() {
			out = append(out, Promised{ID: e.ID, Gate: e.Gate, Series: e.Series, Free: e.isFree(),
				Playable: e.stage() == playing, Available: e.stage() >= available, Draft: e.stage() < coming, Void: e.stage() == void})
		}
	}
	return out
}
