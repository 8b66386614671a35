package overload

import (
	"container/list"
	"context"
	"math"
	"time"
)

const (
	// together is how many new viewers may come at once, whatever the pace.
	together = 16
	// maxWait is how long a new viewer may wait for a turn if another edge has room. Those who would wait longer are
	// refused at once, so that they can go there.
	maxWait = 1500 * time.Millisecond
	// maxWaitLastResort is the same for a viewer with nowhere else to go. The watch page waits 15 s.
	maxWaitLastResort = 10 * time.Second
	// hope is by how much the pace may be too slow for such a viewer when they arrive, because it can double
	// each second.
	hope = 3
)

// Arrival describes a new viewer.
type Arrival struct {
	LastResort bool // no other edge has room, or one has sent the viewer here
	Early      bool // the video has not started, so all others go first
}

func (a Arrival) patience() time.Duration {
	if a.LastResort {
		return maxWaitLastResort
	}
	return maxWait
}

// queue has those who wait for a turn, each in the order of arrival. An element is a channel that is closed at its turn.
type queue struct {
	viewers, early list.List
}

func (q *queue) len() int { return q.viewers.Len() + q.early.Len() }

// enter waits for a new viewer's turn. It returns false if that takes too long, or if ctx ends.
func (p *pace) enter(ctx context.Context, a Arrival) bool {
	line, place := p.join(a)
	if place == nil {
		return false
	}
	turn := place.Value.(chan struct{})
	ctx, cancel := context.WithTimeout(ctx, a.patience())
	defer cancel()
	select {
	case <-turn:
		return true
	case <-ctx.Done():
		p.mu.Lock()
		defer p.mu.Unlock()
		line.Remove(place) // does nothing if the turn has just come
		return false
	}
}

// join adds a viewer to the queue. The place is nil if their turn is too far away.
func (p *pace) join(a Arrival) (line *list.List, place *list.Element) {
	p.mu.Lock()
	defer p.mu.Unlock()
	line, ahead := &p.queue.viewers, p.queue.viewers.Len()
	if a.Early {
		line, ahead = &p.queue.early, p.queue.len()
	}
	longest := a.patience()
	if a.LastResort {
		longest *= hope
	}
	if time.Until(p.next).Seconds()+float64(ahead)/p.aSecond > longest.Seconds() {
		return nil, nil
	}
	place = line.PushBack(make(chan struct{}))
	p.release()
	return line, place
}

// release hands out the turns that are due, and sets the timer for the next one. Turns are not assigned in advance, so
// a rising pace helps those who wait already. The caller holds p.mu.
func (p *pace) release() {
	now, each := time.Now(), p.interval()
	if earliest := now.Add(-(together - 1) * each); p.next.Before(earliest) {
		p.next = earliest
	}
	for p.queue.len() > 0 && !p.next.After(now) {
		line := &p.queue.viewers
		if line.Len() == 0 {
			line = &p.queue.early
		}
		close(line.Remove(line.Front()).(chan struct{}))
		p.next = p.next.Add(each)
		p.admitted++
	}
	if p.queue.len() > 0 {
		p.timer.Reset(p.next.Sub(now))
	}
}

func (p *pace) releaseDue() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.release()
}

// interval returns the time between two turns. The caller holds p.mu.
func (p *pace) interval() time.Duration {
	if math.IsInf(p.aSecond, 1) {
		return 0
	}
	return time.Duration(float64(time.Second) / p.aSecond)
}
