package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxLinksBytes limits an origin's list of links.
const maxLinksBytes = 256 << 10

// ViewerLinks returns the links of a viewer's wallet from all origins. If end is set, it ends that link first, and fails with
// NotFound if no origin has it. Partial is true if an origin did not answer, which may have more.
func (c *Client) ViewerLinks(ctx context.Context, v model.Viewer, end model.LoginID) (links []model.ViewerLink, partial bool, err error) {
	const op = "edge/content/upstream.ViewerLinks"
	origins := c.byName()
	if len(origins) == 0 {
		return nil, false, noOrigin(op)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout+c.extraTime)
	defer cancel()
	var wg sync.WaitGroup
	answers, errs := make([][]model.ViewerLink, len(origins)), make([]error, len(origins))
	for i, origin := range origins {
		wg.Go(func() {
			answers[i], errs[i] = c.linksAt(ctx, origin, v, end)
			if end != "" && errs[i] != nil && fault.KindOf(errs[i]) == fault.NotFound {
				answers[i], _ = c.linksAt(ctx, origin, v, "") // another origin ends the link; this one has others
			}
		})
	}
	wg.Wait()
	links = []model.ViewerLink{}
	answered, failed := false, errs[0]
	for i, err := range errs {
		answered = answered || err == nil
		partial = partial || err != nil && fault.KindOf(err) != fault.NotFound
		if fault.KindOf(failed) == fault.NotFound {
			failed = err // an origin that does not answer may have the link
		}
		links = append(links, answers[i]...)
	}
	if answered {
		return links, partial, nil
	}
	return nil, false, fault.Wrap(op, failed)
}

// linksAt is ViewerLinks for one origin.
func (c *Client) linksAt(ctx context.Context, origin model.Node, v model.Viewer, end model.LoginID) ([]model.ViewerLink, error) {
	body, err := json.Marshal(model.ViewerLinksQuery{Wallet: v.Wallet, Login: []byte(v.Signed), End: end})
	if err != nil {
		return nil, err
	}
	var out struct {
		Links []model.ViewerLink `json:"links"`
	}
	begun := time.Now()
	err = c.ask(ctx, origin, http.MethodPost, "/viewer_links", body, func(answer io.Reader) error {
		return json.NewDecoder(io.LimitReader(answer, maxLinksBytes)).Decode(&out)
	})
	c.metrics.called(target{}, err, time.Since(begun))
	return out.Links, err
}
