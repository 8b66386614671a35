package upstream

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"

	"github.com/streamgate/streamgate/internal/model"
)

// maxClaimBytes limits what an origin says about a claim.
const maxClaimBytes = 64 << 10

// ClaimsPaid asks the origin of a video on which chains it pays for claims now. It fails with NotFound
// if the origin does not know such claims.
func (c *Client) ClaimsPaid(ctx context.Context, video model.VideoID) (out model.ClaimsPaid, err error) {
	err = c.call(ctx, "edge/content/upstream.ClaimsPaid", video, http.MethodGet, "/claims/"+url.PathEscape(string(video)), nil, into(&out))
	return out, err
}

// Claim has the origin of a video carry out a claim that a wallet has signed.
func (c *Client) Claim(ctx context.Context, video model.VideoID, claim model.SignedClaim) (out model.ClaimStatus, err error) {
	err = c.call(ctx, "edge/content/upstream.Claim", video, http.MethodPost, "/claims/"+url.PathEscape(string(video)), claim, into(&out))
	return out, err
}

// ClaimStatus asks the origin of a video how far a claim is.
func (c *Client) ClaimStatus(ctx context.Context, video model.VideoID, id string) (out model.ClaimStatus, err error) {
	err = c.call(ctx, "edge/content/upstream.ClaimStatus", video, http.MethodGet, "/claims/"+url.PathEscape(string(video))+"/"+url.PathEscape(id), nil, into(&out))
	return out, err
}

// into decodes a short response.
func into(out any) func(io.Reader) error {
	return func(body io.Reader) error { return json.NewDecoder(io.LimitReader(body, maxClaimBytes)).Decode(out) }
}
