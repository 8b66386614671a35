package activity

import (
	"container/heap"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// renewalStep is how often the edge of a renewed session is checked for being alive.
const renewalStep = 10 * time.Minute

// end is when a session ends without an event. Sessions that were prolonged have several.
type end struct {
	at      time.Time
	session model.SessionID
}

// ends is a heap with the next end first.
type ends []end

func (e ends) Len() int           { return len(e) }
func (e ends) Less(i, j int) bool { return e[i].at.Before(e[j].at) }
func (e ends) Swap(i, j int)      { e[i], e[j] = e[j], e[i] }
func (e *ends) Push(x any)        { *e = append(*e, x.(end)) }
func (e *ends) Pop() any {
	last := len(*e) - 1
	x := (*e)[last]
	*e = (*e)[:last]
	return x
}

// firstSlot returns the first slot of the last hours.
func (t *Tracker) firstSlot(hours int) int64 {
	return slotOf(t.now()) - int64(hours)*int64(time.Hour/slot) + 1
}

// sweep ends the sessions whose time is over, and forgets old counts. The caller holds t.mu.
func (t *Tracker) sweep() {
	now := t.now()
	for len(t.ends) > 0 && !t.ends[0].at.After(now) {
		e := heap.Pop(&t.ends).(end)
		switch s := t.sessions[e.session]; {
		case s == nil || s.until.After(now):
		case s.renewal > 0 && t.elsewhere(s, ""): // a running edge has it and will report its end
			step := min(s.renewal, renewalStep)
			s.until, s.renewal = s.until.Add(step), s.renewal-step
			heap.Push(&t.ends, end{s.until, e.session})
		default:
			t.end(e.session, s, s.until)
		}
	}
	first := t.firstSlot(MaxHours)
	for n, all := range t.slots {
		if n >= first {
			continue
		}
		for id := range all.videos {
			v := t.videos[id]
			v.revoked -= v.slots[n].revoked
			if delete(v.slots, n); len(v.slots) == 0 && v.watching == 0 && t.early[id] == 0 {
				delete(t.videos, id)
			}
		}
		delete(t.slots, n)
	}
}

// untilOf returns when the session of a grant ends at the latest.
func untilOf(e model.Event) time.Time {
	var d struct {
		Until time.Time `json:"until"`
	}
	_ = json.Unmarshal(e.Data, &d) // the zero time for damaged data
	if d.Until.IsZero() || d.Until.After(e.Time.Add(longestSession)) {
		return e.Time.Add(time.Hour)
	}
	return d.Until
}
