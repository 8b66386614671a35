package catalog

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Opening is a trailer that was made from a film's first minutes, and what it has to follow.
type Opening struct {
	ID      model.VideoID
	Publish bool
	Sites   []model.Site
	Film    Film
}

// Film is the video of an Opening.
type Film struct {
	ID      model.VideoID
	Missing bool // deleted, or unreadable for this release
	Visible bool // published or announced
	Trailer model.VideoID
	Series  model.SeriesID
	Sites   []model.Site
}

// Openings returns all openings. It reads nothing from disk.
func (c *Catalog) Openings() (out []Opening, err error) {
	if err := c.index.wait(); err != nil {
		return nil, err
	}
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	for _, e := range c.index.newest {
		if e.TrailerOf == "" {
			continue
		}
		film := Film{ID: e.TrailerOf, Missing: true}
		if f := c.index.byID[e.TrailerOf]; f != nil {
			film = Film{ID: f.ID, Visible: f.isVisible(), Trailer: f.Trailer, Series: f.Series, Sites: slices.Clone(f.Sites)}
		}
		out = append(out, Opening{ID: e.ID, Publish: e.Publish, Sites: slices.Clone(e.Sites), Film: film})
	}
	return out, nil
}

// hasOpening reports whether a video's trailer is the beginning of its current file.
func (c *Catalog) hasOpening(v model.Video) bool {
	if v.Trailer == "" {
		return false
	}
	found, err := c.briefs([]match{{id: v.Trailer}})
	if err != nil || len(found) == 0 { // the film then starts from its beginning
		return false
	}
	e := found[0].Excerpt
	return e != nil && e.Video == v.ID && e.File == v.Manifest.Number() && e.From == 0
}
