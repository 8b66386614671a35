package video

import (
	"context"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxSubscribers bounds the subscribers of one video's progress.
const maxSubscribers = 32

// subscriptions sends the progress of videos to subscribers. A channel holds only the newest one, so a
// slow reader delays nobody and never sees an old one after a newer one.
type subscriptions struct {
	mu     sync.Mutex // guards everything below and the topics
	topics map[model.VideoID]*videoTopic
	stop   bool
}

type videoTopic struct {
	last model.Progress // zero until an actor has published some
	subs map[chan model.Progress]struct{}
}

func newSubscriptions() *subscriptions {
	return &subscriptions{topics: map[model.VideoID]*videoTopic{}}
}

// publish sends p to the video's subscribers.
func (t *subscriptions) publish(p model.Progress) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tp := t.topic(p.Video)
	tp.last = p
	for ch := range tp.subs {
		select {
		case <-ch: // not read yet: replace it
		default:
		}
		ch <- p // has room: the only sender holds mu
	}
}

// topic must be called with t.mu held.
func (t *subscriptions) topic(v model.VideoID) *videoTopic {
	if t.topics[v] == nil {
		t.topics[v] = &videoTopic{subs: map[chan model.Progress]struct{}{}}
	}
	return t.topics[v]
}

// latest returns the newest progress, false if the video has no actor.
func (t *subscriptions) latest(v model.VideoID) (model.Progress, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tp := t.topics[v]
	if tp == nil || tp.last.Video == "" {
		return model.Progress{}, false
	}
	return tp.last, true
}

// subscribe subscribes until ctx ends. The channel starts with the newest progress, or with first if
// there is none.
func (t *subscriptions) subscribe(ctx context.Context, v model.VideoID, first model.Progress) (<-chan model.Progress, error) {
	const op = "actors/video.Watch"
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop {
		return nil, fault.New(op, fault.Unavailable, "the node is shutting down")
	}
	tp := t.topic(v)
	if len(tp.subs) >= maxSubscribers {
		return nil, fault.New(op, fault.TooMany, "the video has reached the limit of %d subscribers", maxSubscribers)
	}
	if tp.last.Video != "" {
		first = tp.last
	}
	ch := make(chan model.Progress, 1)
	ch <- first
	tp.subs[ch] = struct{}{}
	context.AfterFunc(ctx, func() { t.unsubscribe(v, ch) })
	return ch, nil
}

func (t *subscriptions) unsubscribe(v model.VideoID, ch chan model.Progress) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tp := t.topics[v]
	if tp == nil {
		return
	}
	if _, ok := tp.subs[ch]; !ok {
		return
	}
	delete(tp.subs, ch)
	close(ch)
	if len(tp.subs) == 0 && tp.last.Video == "" {
		delete(t.topics, v)
	}
}

// actorStopped forgets the progress from an actor that stopped. If the video was deleted, it also
// closes the channels.
func (t *subscriptions) actorStopped(v model.VideoID, gone bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	tp := t.topics[v]
	if tp == nil {
		return
	}
	tp.last = model.Progress{}
	if gone {
		t.close(tp)
	}
	if len(tp.subs) == 0 {
		delete(t.topics, v)
	}
}

// close must be called with t.mu held.
func (t *subscriptions) close(tp *videoTopic) {
	for ch := range tp.subs {
		close(ch)
	}
	clear(tp.subs)
}

func (t *subscriptions) closeAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stop = true
	for _, tp := range t.topics {
		t.close(tp)
	}
}
