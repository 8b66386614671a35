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
	// openingAtOnce is how many sessions for each processor may be opened at once beyond the pace. That keeps the
	// processors busy, and a response waits behind some tens of milliseconds of work.
	openingAtOnce = 16
	// backlogPause is how often the queue looks whether the edge has caught up with its packets.
	backlogPause = 5 * time.Millisecond
	// maxWait is how long a new viewer may wait for a turn if another edge has room. Those who would wait longer are
	// refused at once, so that they can go there.
	maxWait = 1500 * time.Millisecond
	// maxWaitLastResort is the same for a viewer with nowhere else to go. The watch page waits 15 s.
	maxWaitLastResort = 10 * time.Second
	// expectedSpeedUp lets such a viewer join a queue that is this many times too long for the current pace, which can
	// double each second.
	expectedSpeedUp = 3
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

func (q *queue) takeFirst() chan struct{} {
	line := &q.viewers
	if line.Len() == 0 {
		line = &q.early
	}
	return line.Remove(line.Front()).(chan struct{})
}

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
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-turn: // it came at the last moment
		return true
	default:
		line.Remove(place)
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
		longest *= expectedSpeedUp
	}
	paced := ahead - p.surelyFit() // of those ahead
	if paced >= 0 && time.Until(p.next).Seconds()+float64(paced)/p.aSecond > longest.Seconds() {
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
	maxOpening := int(openingAtOnce * p.processors)
	if earliest := now.Add(-(together - 1) * each); p.next.Before(earliest) {
		p.next = earliest
	}
	for p.queue.len() > 0 {
		fits := p.surelyFit() > 0
		switch {
		case fits && p.backlog() > maxOpening: // the first requests of those who got in still wait, and others behind them
			p.timer.Reset(backlogPause)
			return
		case !p.next.After(now): // a turn of the pace
			p.next = p.next.Add(each)
		case !fits || p.opening >= maxOpening:
			p.timer.Reset(p.next.Sub(now))
			return
		}
		close(p.queue.takeFirst())
		p.admitted++
		p.total++
		p.opening++
	}
}

// surelyFit returns how many more viewers need no turn of the pace. The caller holds p.mu.
func (p *pace) surelyFit() int {
	if math.IsInf(p.aSecond, 1) {
		return math.MaxInt32
	}
	return p.roomLeft()
}

// roomLeft returns how much of the room that the edge recently had is still free. The caller holds p.mu.
func (p *pace) roomLeft() (room int) {
	for _, upTo := range p.sureUpTo {
		room = max(room, upTo-p.total)
	}
	return room
}

// admitsCrowd reports whether viewers who surely fit are waiting for their turn.
func (p *pace) admitsCrowd() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.queue.len() > 0 && p.roomLeft() > 0
}

func (p *pace) entered() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.opening--
	p.release()
}

func (p *pace) releaseDue() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.release()
}

// interval returns the time between two turns. Even without a limit there are turns, because a crowd does its harm
// before the next sample. The caller holds p.mu.
func (p *pace) interval() time.Duration {
	aSecond := p.aSecond
	if math.IsInf(aSecond, 1) && p.processors > 0 {
		aSecond = fastest * p.processors
	}
	return time.Duration(float64(time.Second) / aSecond)
}
