package catalog

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"math"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// All returns all videos in a state, or in any state for "", without manifests.
func (c *Catalog) All(ctx context.Context, state model.VideoState) ([]model.Video, error) {
	return c.all(ctx, ListQuery{State: state}, math.MaxInt)
}

// all returns the videos that a query matches in one list, the first ones if there are more than most.
func (c *Catalog) all(ctx context.Context, q ListQuery, most int) ([]model.Video, error) {
	var out []model.Video
	for {
		q.PageSize = min(MaxPage, most-len(out))
		page, err := c.List(ctx, q)
		if err != nil {
			return nil, err
		}
		out = append(out, page.Videos...)
		if q.PageToken = page.Next; page.Next == "" || len(out) == most {
			return out, nil
		}
	}
}

// Unfinished returns the videos that are uploaded but not packaged yet, or not with their latest captions or AV1,
// and the new files that have not replaced the old ones yet.
func (c *Catalog) Unfinished(ctx context.Context) ([]model.VideoID, error) {
	return c.index.ids(func(e *entry) bool {
		return e.State == model.Uploaded || e.State == model.Probed || e.State == model.Transcoding ||
			model.Video{State: e.State, Supply: e.Supply}.AwaitsSupply() ||
			(e.Pending || e.AV1.Unfinished() || e.Replaces != nil) && (e.State == model.Packaged || e.State == model.Published)
	}), alive(ctx, "origin/catalog.Unfinished")
}

const (
	// defaultPage is the page size if a request has none.
	defaultPage = 50
	// MaxPage is the largest page of any list. Larger requests are reduced to it.
	MaxPage = 200
	// maxToken is the longest page token that is accepted.
	maxToken = 1024
)

// ListQuery requests a page of videos. Empty filters match all videos.
type ListQuery struct {
	PageSize  int    // 0 for 50, at most MaxPage
	PageToken string // Next of the previous page, empty for the first one
	Creator   string
	State     model.VideoState
	Series    model.SeriesID
	// ExternalID is the customer's own id.
	ExternalID string
	Listed     bool // only videos of the home page
	Shows      bool // only shows
	// Text has words of the title or the description.
	Text string
	// Order is Newest by default. With Text, the default is first the videos with all words in the
	// title, then the others, each newest first.
	Order Order
}

// Page is a page of videos, without their manifests. Next is empty on the last page.
type Page struct {
	Videos []model.Video
	Next   string
	// Meant is the corrected ListQuery.Text if nothing has the words as written.
	Meant string
}

// List returns a page of videos. A malformed page token is Invalid.
func (c *Catalog) List(ctx context.Context, q ListQuery) (Page, error) {
	const op = "origin/catalog.List"
	from, err := readToken(op, q.PageToken)
	if err == nil {
		err = cmp.Or(c.index.wait(), alive(ctx, op))
	}
	if err != nil {
		return Page{}, err
	}
	all, next, meant := c.index.page(q, from, pageSize(q.PageSize))
	page := Page{Meant: meant}
	if page.Videos, err = c.briefs(all); err != nil {
		return page, fault.Wrap(op, err)
	}
	if next != nil {
		page.Next = token(next)
	}
	return page, nil
}

// briefs reads rows without their manifests. Those that were just deleted are left out.
func (c *Catalog) briefs(all []match) ([]model.Video, error) {
	refs := make([]kv.Ref, len(all))
	for i, f := range all {
		refs[i] = kv.Ref{Bucket: c.videos, Key: []byte(f.id)}
	}
	rows := make([]*row, len(all))
	err := c.db.Read(refs, func(i int, raw []byte, err error) error {
		if err != nil {
			return err
		}
		rows[i] = &row{}
		return json.Unmarshal(raw, rows[i])
	})
	var out []model.Video
	for _, r := range rows {
		if r != nil {
			r.Playable = r.playable()
			out = append(out, r.Video)
		}
	}
	return out, err
}

// orderKey is the key that sorts videos by age, newest first.
func orderKey(v model.Video) []byte {
	k := binary.BigEndian.AppendUint64(nil, ^uint64(v.CreatedAt.UnixNano()))
	return append(k, v.ID...)
}

func pageSize(n int) int {
	if n <= 0 {
		return defaultPage
	}
	return min(n, MaxPage)
}

func token(key []byte) string { return base64.RawURLEncoding.EncodeToString(key) }

func readToken(op, text string) ([]byte, error) {
	if text == "" {
		return nil, nil
	}
	k, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(text) > maxToken || len(k) < 8 {
		return nil, fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
	}
	return k, nil
}
