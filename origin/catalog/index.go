package catalog

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog/search"
)

// index has what lists filter and sort by, in memory, so that a page reads only its own rows. It is
// built when the catalog is opened (index_load.go), and follows each write.
type index struct {
	loading
	stockChanges atomic.Uint64 // counts the writes that change what passes open

	mu     sync.RWMutex // guards the rest
	byID   map[model.VideoID]*entry
	newest []*entry           // by key
	others map[Order][]*entry // the same videos in other orders
	texts  *search.Index
	byText map[uint32]*entry
	last   uint32   // number of the newest text
	unread []*entry // loaded, and perhaps not in texts yet
	gates  map[string]json.RawMessage

	seriesGates map[model.SeriesID]json.RawMessage
}

// entry is a video in the index.
type entry struct {
	indexed
	key    []byte // orderKey
	text   uint32 // its number in index.texts, 0 if it is not there
	sorted string // the title as lists sort it
}

// indexed are the fields of a row that the index has.
type indexed struct {
	ID          model.VideoID    `json:"id"`
	Title       string           `json:"title"`
	Description string           `json:"description"`
	Creator     string           `json:"creator"`
	State       model.VideoState `json:"state"`
	HasManifest bool             `json:"has_manifest"`
	Listed      bool             `json:"listed"`
	Series      model.SeriesID   `json:"series"`
	Free        bool             `json:"free"`
	JoinedAt    time.Time        `json:"series_joined_at"`
	Publish     bool             `json:"publish"`
	Announce    bool             `json:"announce"`
	ExternalID  string           `json:"external_id"`
	PublishAt   time.Time        `json:"publish_at"`
	Previous    []model.OldCut   `json:"previous"`
	Kept        []model.KeptFile `json:"kept"`
	Show        *model.Show      `json:"show"`
	Replaces    *model.Replaces  `json:"replaces"`
	Replaced    *model.Replaced  `json:"replaced"`
	Gate        json.RawMessage  `json:"gate"`
	Offer       *model.Offer     `json:"offer"`
	model.Supply
	Trailer   model.VideoID   `json:"trailer"`
	TrailerOf model.VideoID   `json:"trailer_of"`
	Sites     []model.Site    `json:"sites"`
	Pending   bool            `json:"captions_pending"`
	AV1       model.AV1Status `json:"av1_status"`
	Traced    bool            `json:"traced"`
	CreatedAt time.Time       `json:"created_at"`
	UpdatedAt time.Time       `json:"updated_at"`
}

func indexedOf(v model.Video) indexed {
	return indexed{ID: v.ID, Title: v.Title, Description: v.Description, Creator: v.Creator, State: v.State, Listed: v.Listed, Series: v.Series,
		Replaced: v.Replaced, Free: v.Free, JoinedAt: v.JoinedAt, Publish: v.Publish, Announce: v.Announce, Show: v.Show, Offer: v.Offer, AV1: v.AV1Status,
		Supply: v.Supply, Trailer: v.Trailer, TrailerOf: v.TrailerOf, Sites: v.Sites, Traced: v.Traced, Kept: v.Kept, HasManifest: v.Manifest != nil,
		ExternalID: v.ExternalID, PublishAt: v.PublishAt, Previous: v.Previous, Replaces: v.Replaces, Gate: v.Gate, Pending: v.CaptionsPending, CreatedAt: v.CreatedAt, UpdatedAt: v.UpdatedAt}
}

func (v indexed) isFree() bool { return model.Video{Free: v.Free, Gate: v.Gate}.IsFree() }

// isVisible reports whether the video is published or announced.
func (v indexed) isVisible() bool {
	return v.State == model.Published || announced(model.Video{Announce: v.Announce, Show: v.Show, Publish: v.Publish, PublishAt: v.PublishAt})
}

// put adds or replaces a video. Key is its orderKey, which never changes.
func (x *index) put(key []byte, v indexed) {
	x.mu.Lock()
	defer x.mu.Unlock()
	v.Gate = x.shared(v.Gate)
	e := x.byID[v.ID]
	if e == nil {
		e = &entry{key: key}
		x.byID[v.ID] = e
		at, _ := x.find(key)
		x.newest = slices.Insert(x.newest, at, e)
	} else {
		x.leave(e)
	}
	defer x.enter(e)

	if !e.sellsAs(v) || e.Series != v.Series {
		x.stockChanges.Add(1)
	}
	if e.text != 0 && e.Title == v.Title && e.Description == v.Description {
		v.Title, v.Description = e.Title, e.Description // one copy of each text
		e.indexed = v
		return
	}
	x.forget(e)
	e.indexed, e.sorted = v, sortedTitle(v.Title)
	x.remember(e)
}

// remember adds the text of an entry.
func (x *index) remember(e *entry) {
	x.last++
	e.text, x.byText[x.last] = x.last, e
	x.texts.Add(e.text, e.Title, e.Description)
}

// shared returns one copy of each gate, because many videos have the same one. The caller holds x.mu.
func (x *index) shared(gate json.RawMessage) json.RawMessage {
	if len(gate) == 0 {
		return nil
	}
	one, ok := x.gates[string(gate)]
	if !ok {
		if len(x.gates) > 2*len(x.byID) { // most of them have been replaced
			clear(x.gates)
		}
		one = bytes.Clone(gate)
		x.gates[string(one)] = one
	}
	return one
}

// forget removes the text of an entry.
func (x *index) forget(e *entry) {
	if e.text != 0 {
		x.texts.Remove(e.text)
		delete(x.byText, e.text)
	}
}

func (x *index) remove(id model.VideoID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	e := x.byID[id]
	if e == nil {
		return
	}
	x.forget(e)
	x.leave(e)
	delete(x.byID, id)
	x.stockChanges.Add(1)
	if at, ok := x.find(e.key); ok {
		x.newest = slices.Delete(x.newest, at, at+1)
	}
}

// putSeries notes the gate of a series, which is empty for one that was deleted.
func (x *index) putSeries(id model.SeriesID, gate json.RawMessage) {
	x.mu.Lock()
	defer x.mu.Unlock()
	delete(x.seriesGates, id)
	if len(gate) > 0 {
		x.seriesGates[id] = x.shared(gate)
	}
	x.stockChanges.Add(1)
}

// find returns the place of a key in newest. The caller holds x.mu.
func (x *index) find(key []byte) (int, bool) {
	return slices.BinarySearchFunc(x.newest, key, func(e *entry, key []byte) int { return bytes.Compare(e.key, key) })
}

// ids returns the videos for which is returns true, newest first.
func (x *index) ids(is func(*entry) bool) (out []model.VideoID) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, e := range x.newest {
		if is(e) {
			out = append(out, e.ID)
		}
	}
	return out
}

// Gated is a video with its gate.
type Gated struct {
	ID      model.VideoID
	Gate    json.RawMessage // must not be changed
	Offer   *model.Offer    // its own; nor this
	Title   string
	Visible bool // published or announced
	Test    bool // made with a test key
	Series  model.SeriesID
	Free    bool
	Listed  bool
	Trailer model.VideoID
}

// Gated returns the videos that have a gate, newest first. It reads nothing from disk.
func (c *Catalog) Gated() (out []Gated) {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	for _, e := range c.index.newest {
		if e.Gate != nil && e.Replaces == nil {
			out = append(out, Gated{ID: e.ID, Gate: e.Gate, Offer: e.Offer, Title: e.Title, Visible: e.isVisible(),
				Test: e.Creator == TestCreator, Series: e.Series, Free: e.isFree(), Listed: e.Listed, Trailer: e.Trailer})
		}
	}
	return out
}

// MissingGate returns those of the series that have a gate, and a video with another one. It reads nothing from disk.
func (c *Catalog) MissingGate(all []model.Series) []model.Series {
	gates, missing := map[model.SeriesID]json.RawMessage{}, map[model.SeriesID]bool{}
	for _, s := range all {
		gates[s.ID] = s.Gate
	}
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	for _, e := range c.index.newest {
		if gate := gates[e.Series]; len(gate) > 0 && e.Replaces == nil && !e.isFree() && !bytes.Equal(gate, e.Gate) {
			missing[e.Series] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(s model.Series) bool { return !missing[s.ID] })
}

// Scheduled returns the videos for which something is due (model.Video.NextTime), and the next time after now, zero if there is none.
func (c *Catalog) Scheduled(now time.Time) (due []model.VideoID, next time.Time) {
	due = c.index.ids(func(e *entry) bool {
		at := model.Video{PublishAt: e.PublishAt, Previous: e.Previous, Kept: e.Kept}.NextTime()
		if at.After(now) && (next.IsZero() || at.Before(next)) {
			next = at
		}
		return !at.IsZero() && !at.After(now)
	})
	return due, next
}

// match is a listed video and its sort key.
type match struct {
	id   model.VideoID
	sort []byte // the list is in the order of these
}

// page returns the videos of a page and the place of the next one, nil at the end of the list.
// Meant is the corrected query if only that found something.
func (x *index) page(q ListQuery, from []byte, size int) (out []match, next []byte, meant string) {
	for q.Text != "" && x.readTexts() { // a search needs all of them
	}
	x.mu.RLock()
	defer x.mu.RUnlock()
	if q.Text == "" {
		order := cmp.Or(q.Order, Newest)
		list := x.newest
		if order != Newest {
			list = x.others[order]
		}
		for _, e := range list[order.find(list, from):] {
			if !q.matches(e) {
				continue
			}
			if len(out) == size {
				return out, order.place(e), ""
			}
			out = append(out, match{id: e.ID})
		}
		return out, nil, ""
	}
	r := x.texts.Find(q.Text, func(number uint32) bool { return q.matches(x.byText[number]) })
	if meant = r.Meant; q.Creator != "" {
		meant = search.Fold(meant) // the index may have the word's capitals and accents from another creator's video
	}
	for number, inTitle := range r.Found {
		e := x.byText[number]
		place := q.Order.place(e)
		if q.Order == "" { // videos with all words in the title come first
			group := byte(1)
			if inTitle {
				group = 0
			}
			place = append([]byte{group}, place...)
		}
		out = append(out, match{e.ID, place})
	}
	slices.SortFunc(out, func(a, b match) int { return bytes.Compare(a.sort, b.sort) })
	at, _ := slices.BinarySearchFunc(out, from, func(f match, key []byte) int { return bytes.Compare(f.sort, key) })
	if out = out[at:]; len(out) > size {
		return out[:size], out[size].sort, meant
	}
	return out, nil, meant
}

func (q ListQuery) matches(e *entry) bool {
	return e.Replaces == nil && cmp.Or(q.Creator, e.Creator) == e.Creator && cmp.Or(q.State, e.State) == e.State && cmp.Or(q.Series, e.Series) == e.Series &&
		cmp.Or(q.ExternalID, e.ExternalID) == e.ExternalID && (!q.Listed || e.Listed && e.Creator != TestCreator) &&
		(!q.Shows || e.Show != nil)
}
