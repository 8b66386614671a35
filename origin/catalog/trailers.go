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
	Footage Footage
}

// Footage says whether a film still has what its opening shows.
type Footage int

// The states of an opening's footage.
const (
	FootageKept Footage = iota
	FootageRemoved
	// FootageUnknown means that a release up to 0.6 has changed the film's file since, without recording how.
	FootageUnknown
)

func footageOf(opening, film *entry) Footage {
	part, replaced := opening.Excerpt, film.Replaced
	trim := film.Trim(film.ID)
	switch {
	case part == nil || replaced == nil: // the opening has a file of its own, or the film its first one
		return FootageKept
	case opening.CreatedAt.Before(replaced.SameStartSince), trim != nil && part.To > trim.To-trim.From+roundingSeconds:
		return FootageRemoved
	case replaced.SameStartSince.IsZero() && opening.CreatedAt.Before(replaced.At):
		return FootageUnknown
	}
	return FootageKept
}

// roundingSeconds is less than any frame lasts.
const roundingSeconds = 0.001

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
		film, footage := Film{ID: e.TrailerOf, Missing: true}, FootageKept
		if f := c.index.byID[e.TrailerOf]; f != nil {
			film = Film{ID: f.ID, Visible: f.isVisible(), Trailer: f.Trailer, Series: f.Series, Sites: slices.Clone(f.Sites)}
			footage = footageOf(e, f)
		}
		out = append(out, Opening{ID: e.ID, Publish: e.Publish, Sites: slices.Clone(e.Sites), Film: film, Footage: footage})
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
