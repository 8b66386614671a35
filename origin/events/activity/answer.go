package activity

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxVideos  = 100
	maxWallets = 3
)

// Decisions are numbers of decisions.
type Decisions struct {
	Granted  int `json:"granted"`
	Denied   int `json:"denied"`
	Revoked  int `json:"revoked"`
	Restored int `json:"restored"`
	// RuleChanged is how many of Revoked were cut off by a change of the gate or of the allowed sites.
	RuleChanged int `json:"revoked_by_rule"`
}

// Video is what happens at a video.
type Video struct {
	Video    model.VideoID  `json:"video"`
	Title    string         `json:"title"`
	Watching int            `json:"watching"`
	Waiting  int            `json:"waiting"` // for its start
	Revoked  int            `json:"revoked_today"`
	Wallets  []model.Wallet `json:"wallets"` // the newest viewers
}

// Point is a point of the curve: the most who watched at once, and how many were cut off, in five minutes.
type Point struct {
	Time     time.Time `json:"time"`
	Watching int       `json:"watching"`
	Revoked  int       `json:"revoked"`
}

// Answer is the JSON of GET /v1/activity.
type Answer struct {
	Watching int       `json:"watching"`
	Waiting  int       `json:"waiting"` // for the start of a video
	Today    Decisions `json:"today"`
	Videos   []Video   `json:"videos"` // those with viewers or revocations, most viewers first
	Curve    []Point   `json:"curve"`
}

// Activity returns the counts of the last hours, for one video or, with an empty id, for all.
func (t *Tracker) Activity(video model.VideoID, hours int) Answer {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.sweep()
	first, all := t.firstSlot(hours), hours >= MaxHours
	out := Answer{Videos: []Video{}, Curve: make([]Point, slotOf(t.now())-first+1)}
	if video == "" {
		out.Watching = t.watching
		for id, v := range t.videos {
			out.list(id, v, t.early[id], v.revokedSince(first, all))
		}
	} else if v := t.videos[video]; v != nil {
		out.Watching = v.watching
		out.list(video, v, t.early[video], v.revokedSince(first, all))
	}
	level := out.Watching
	for i := len(out.Curve) - 1; i >= 0; i-- { // backwards from the viewers now
		n := first + int64(i)
		c := t.slot(video, n)
		level -= c.more
		out.Curve[i] = Point{Time: time.Unix(n*int64(slot/time.Second), 0).UTC(), Watching: level + c.peak, Revoked: c.revoked}
		out.Today = Decisions{out.Today.Granted + c.granted, out.Today.Denied + c.denied, out.Today.Revoked + c.revoked, out.Today.Restored + c.restored,
			out.Today.RuleChanged + c.ruleChanged}
	}
	slices.SortFunc(out.Videos, func(a, b Video) int {
		return cmp.Or(cmp.Compare(b.Watching, a.Watching), cmp.Compare(b.Waiting, a.Waiting),
			cmp.Compare(b.Revoked, a.Revoked), cmp.Compare(a.Video, b.Video))
	})
	out.Videos = out.Videos[:min(len(out.Videos), maxVideos)]
	for i := range out.Videos {
		out.Videos[i].Wallets = newest(t.videos[out.Videos[i].Video].sessions)
	}
	return out
}

// slot returns the counts of a slot, of one video or of all. The caller holds t.mu.
func (t *Tracker) slot(video model.VideoID, n int64) (c counts) {
	if all := t.slots[n]; video == "" && all != nil {
		return all.counts
	}
	if v := t.videos[video]; v != nil {
		c = v.slots[n]
	}
	return c
}

// revokedSince returns how many were cut off since a slot, or in all slots.
func (v *series) revokedSince(first int64, all bool) int {
	n := v.revoked
	if all || n == 0 {
		return n
	}
	for at, c := range v.slots {
		if at < first {
			n -= c.revoked
		}
	}
	return n
}

// list adds a video if somebody watches it, waits for it or was cut off.
func (a *Answer) list(id model.VideoID, v *series, waiting, revoked int) {
	a.Waiting += waiting
	if v.watching > 0 || waiting > 0 || revoked > 0 {
		a.Videos = append(a.Videos, Video{Video: id, Title: v.title, Watching: v.watching, Waiting: waiting, Revoked: revoked})
	}
}

// newest returns the wallets of the newest viewers.
func newest(sessions map[model.SessionID]*viewing) []model.Wallet {
	var found []*viewing // the newest first
	for _, s := range sessions {
		if s.wallet.IsZero() || len(found) == maxWallets && !s.since.After(found[maxWallets-1].since) {
			continue
		}
		if at := slices.IndexFunc(found, func(o *viewing) bool { return o.wallet == s.wallet }); at >= 0 {
			if !s.since.After(found[at].since) {
				continue
			}
			found = slices.Delete(found, at, at+1)
		}
		at, _ := slices.BinarySearchFunc(found, s, func(o, s *viewing) int { return s.since.Compare(o.since) })
		found = slices.Insert(found, at, s)
		found = found[:min(len(found), maxWallets)]
	}
	out := []model.Wallet{}
	for _, s := range found {
		out = append(out, s.wallet)
	}
	return out
}
