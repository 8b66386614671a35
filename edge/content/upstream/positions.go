package upstream

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxPositionsBytes limits an origin's list of one wallet's positions.
const maxPositionsBytes = 1 << 20

// KeepPositions sends each position to the origin of its video.
func (c *Client) KeepPositions(ctx context.Context, positions []model.Position) error {
	var errs []error
	for _, origin := range c.responsiveOrigins() {
		own := slices.DeleteFunc(slices.Clone(positions), func(p model.Position) bool { return !c.mayHave(origin, p.Video) })
		if len(own) == 0 {
			continue
		}
		body, _ := json.Marshal(model.Positions{Positions: own}) // cannot fail
		errs = append(errs, c.ask(ctx, origin, http.MethodPost, "/positions", body, func(io.Reader) error { return nil }))
	}
	return fault.Wrap("edge/content/upstream.KeepPositions", errors.Join(errs...))
}

// Positions returns a wallet's positions from the origins that answer.
func (c *Client) Positions(ctx context.Context, q model.PositionQuery) []model.Position {
	body, _ := json.Marshal(q) // cannot fail
	origins := c.responsiveOrigins()
	answers := make([][]model.Position, len(origins))

	var reads sync.WaitGroup
	for i, origin := range origins {
		if !c.mayHave(origin, q.Video) {
			continue
		}
		reads.Go(func() {
			var page model.Positions
			err := c.ask(ctx, origin, http.MethodPost, "/facts/positions", body, func(answer io.Reader) error {
				return json.NewDecoder(io.LimitReader(answer, maxPositionsBytes)).Decode(&page)
			})
			if err == nil {
				answers[i] = page.Positions
			}
		})
	}
	reads.Wait()
	return slices.Concat(answers...)
}

func (c *Client) responsiveOrigins() []model.Node {
	return slices.DeleteFunc(slices.Clone(c.origins.Origins()), func(n model.Node) bool { return c.health.avoids(n.Name, time.Now()) })
}

// mayHave reports whether a video is not known to be at another origin.
func (c *Client) mayHave(origin model.Node, video model.VideoID) bool {
	known := c.videos.of(video)
	isPresent := slices.ContainsFunc(c.origins.Origins(), func(n model.Node) bool { return n.Name == known })
	return !isPresent || known == origin.Name
}
