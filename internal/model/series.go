package model

import (
	"encoding/json"
	"time"
)

// SeriesID identifies a series of videos. It is random, like a VideoID, and whoever knows it can open the series' page.
type SeriesID string

// AllSeries stands for a changed series in the catalog's feed. It is no valid id.
const AllSeries VideoID = "*series"

// MaxEpisodes is how many videos of a series can be put in order, and how many its page shows.
const MaxEpisodes = 1000

// Series is a list of videos that belong together, such as the lessons of a course.
type Series struct {
	ID          SeriesID `json:"id"`
	Title       string   `json:"title"`
	Description string   `json:"description,omitempty"`
	Creator     string   `json:"creator"`
	// Gate is the gate of all its videos but the free ones. Without one, each video has its own.
	Gate       json.RawMessage  `json:"gate,omitempty"`
	Visibility SeriesVisibility `json:"visibility,omitempty"`
	// DefaultVisibility is true until the creator chooses one. Until then, Visibility follows the gate.
	DefaultVisibility bool `json:"default_visibility,omitempty"`
	// Trailer is as in PublicDetails, and stands for that of episodes without their own.
	Trailer VideoID `json:"trailer,omitempty"`
	// Videos is the order as of OrderedAt. Videos that have joined since then follow, and those that have left do not count.
	Videos    []VideoID `json:"videos,omitempty"`
	OrderedAt time.Time `json:"ordered_at,omitzero"`
	CreatedAt time.Time `json:"created_at"`
	UpdatedAt time.Time `json:"updated_at"`
}

// SeriesVisibility says how viewers can find a series. Empty means SeriesByLink.
type SeriesVisibility string

// The visibilities of a series.
const (
	// SeriesByLink is found only by its own link. Its videos do not name it.
	SeriesByLink SeriesVisibility = "link"
	// SeriesByEpisodes is named by its videos, but a listed video never leads to an unlisted one.
	SeriesByEpisodes SeriesVisibility = "episodes"
	// SeriesPublic is found from each of its videos.
	SeriesPublic SeriesVisibility = "public"
)

// Named reports whether the videos of a series tell viewers its title.
func (v SeriesVisibility) Named() bool { return v == SeriesByEpisodes || v == SeriesPublic }

// LinksFrom reports whether a video, listed or not, leads viewers to the page of its series, and so to all episodes.
func (v SeriesVisibility) LinksFrom(listed, hasUnlisted bool) bool {
	return v == SeriesPublic || v == SeriesByEpisodes && !(listed && hasUnlisted)
}

// PublicSeries is what origins send to edges about a series.
type PublicSeries struct {
	ID          SeriesID         `json:"id"`
	Title       string           `json:"title"`
	Description string           `json:"description,omitempty"`
	Visibility  SeriesVisibility `json:"visibility,omitempty"`
	Trailer     VideoID          `json:"trailer,omitempty"`
	// Cover is zero if no video has a poster.
	Cover Cover `json:"cover,omitzero"`
	// ByCard is true if an episode is sold by card, which makes it a course.
	ByCard bool `json:"by_card,omitempty"`
	// Episodes are the published and the announced videos, in order.
	Episodes []Episode `json:"episodes"`
	// Gates are the gates of the episodes, each once.
	Gates []json.RawMessage `json:"gates,omitempty"`
	// Sites may show at least one of the episodes.
	Sites []Site `json:"sites,omitempty"`
	// More is true if there are more than MaxEpisodes.
	More bool `json:"more,omitempty"`
}

// Cover names the video whose poster stands for a course.
type Cover struct {
	Video   VideoID `json:"video"`
	Blurred bool    `json:"blurred,omitempty"`
}

// Episode is a video on the page of its series.
type Episode struct {
	ID          VideoID       `json:"id"`
	Title       string        `json:"title"`
	Duration    time.Duration `json:"duration,omitempty"`
	Gate        int           `json:"gate"` // index in PublicSeries.Gates, -1 for none
	HasPoster   bool          `json:"has_poster,omitempty"`
	Listed      bool          `json:"listed,omitempty"`
	Upcoming    *Upcoming     `json:"upcoming,omitempty"`
	Blurred     bool          `json:"blurred,omitempty"` // its poster is
	HasCaptions bool          `json:"has_captions,omitempty"`
	// Summary is the beginning of its description. Long lists have none.
	Summary string `json:"summary,omitempty"`
}

// SeriesPlace is where a listed video stands in its series.
type SeriesPlace struct {
	// ID is empty if the home page must not lead to the series' page.
	ID    SeriesID `json:"id,omitempty"`
	Title string   `json:"title"`
	// First is the first listed video of the series. It tells series apart without revealing their ids.
	First VideoID `json:"first"`
	// Position counts the listed videos of the series, from 1.
	Position int `json:"position"`
}

// Upcoming marks a video that is announced, and cannot be watched yet.
type Upcoming struct {
	// At is when it starts. It is zero if that time has passed and the video is not ready.
	At   time.Time `json:"at,omitzero"`
	Live bool      `json:"live,omitempty"` // it is a show
	// File is the number that its file will have, 0 for the first.
	File int `json:"file,omitempty"`
}
