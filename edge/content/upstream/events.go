package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxEventsAnswer limits the answer to a batch of events.
const maxEventsAnswer = 64 << 10

const (
	eventsPath = "/events"
	// eventsTimeout is long, because an origin writes the batches of all edges in turn, including those that an edge has
	// given up. Sending them again would only lengthen that queue. No viewer waits, and pings detect a dead origin.
	eventsTimeout = 30 * time.Second
)

// KeepEvents sends each event to the origin that has its video. It returns which events are done: on
// the disk of an origin, or of a video that no origin has. The error says why others are not.
func (c *Client) KeepEvents(ctx context.Context, events []model.Event) (done []bool, err error) {
	const op = "edge/content/upstream.KeepEvents"
	origins := c.origins.Origins()
	if len(origins) == 0 {
		return make([]bool, len(events)), noOrigin(op)
	}
	c.videos.note(origins)
	done = make([]bool, len(events))
	denied := make([]int, len(events)) // how many origins do not have the video
	asked := map[model.NodeName][]bool{}
	// An origin that was known to have a video may have lost it. The second round asks the others.
	for range 2 {
		for _, origin := range origins {
			if asked[origin.Name] == nil {
				asked[origin.Name] = make([]bool, len(events))
			}
			var batch []int
			for i, e := range events {
				known := c.videos.of(e.Video)
				here := known == "" || known == origin.Name || !slices.ContainsFunc(origins, func(o model.Node) bool { return o.Name == known })
				if !done[i] && !asked[origin.Name][i] && here {
					batch, asked[origin.Name][i] = append(batch, i), true
				}
			}
			if len(batch) == 0 {
				continue
			}
			unknown, aerr := c.sendEvents(ctx, origin, events, batch)
			if aerr != nil {
				err = aerr
				continue
			}
			for _, i := range batch {
				video := events[i].Video
				if slices.Contains(unknown, video) {
					denied[i]++
					if c.videos.of(video) == origin.Name {
						c.videos.known.Remove(video)
					}
					continue
				}
				done[i] = true
				c.videos.known.Add(video, origin.Name)
			}
		}
	}
	away := c.videos.away(origins)
	for i := range done {
		if denied[i] == len(origins) && away == "" {
			done[i] = true // the video was deleted
		} else if !done[i] && err == nil {
			err = originAway(op, "no origin has video %q, and origin %q is offline", events[i].Video, away)
		}
	}
	if !slices.Contains(done, false) {
		return done, nil // another origin had the videos
	}
	return done, fault.Wrap(op, err)
}

// sendEvents sends some of the events to an origin, and returns the videos that it does not have.
func (c *Client) sendEvents(ctx context.Context, origin model.Node, events []model.Event, batch []int) (unknown []model.VideoID, err error) {
	if c.health.avoids(origin.Name, time.Now()) {
		return nil, fault.New("edge/content/upstream.sendEvents", fault.Unavailable, "origin %q does not respond", origin.Name)
	}
	part := make([]model.Event, len(batch))
	for i, at := range batch {
		part[i] = events[at]
	}
	body, err := json.Marshal(map[string]any{"events": part})
	if err != nil {
		return nil, err
	}
	var answer struct {
		Unknown []model.VideoID `json:"unknown"`
	}
	begun := time.Now()
	err = c.ask(ctx, origin, http.MethodPost, eventsPath, body, func(body io.Reader) error {
		return json.NewDecoder(io.LimitReader(body, maxEventsAnswer)).Decode(&answer)
	})
	c.metrics.called(target{}, err, time.Since(begun))
	if ctx.Err() == nil {
		c.health.record(origin.Name, err, time.Now())
	}
	return answer.Unknown, err
}
