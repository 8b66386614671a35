package catalog

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// The manifests of previous contents are next to those of the videos, under the video's id and their root.

// previousRow is such a manifest. Older releases read and write only the manifest's own fields.
type previousRow struct {
	model.Manifest
	Gate       json.RawMessage    `json:"last_gate,omitempty"` // of the video when the file was replaced
	ReplacedAt time.Time          `json:"replaced_at,omitzero"`
	Details    *model.FileDetails `json:"details,omitempty"`
}

func previousKey(id model.VideoID, root string) []byte { return []byte(string(id) + "/" + root) }

// putPrevious stores the manifest that v replaces, and deletes those that v does not have any more.
func (c *Catalog) putPrevious(t *kv.Txn, old row, v model.Video) error {
	had, has := old.EarlierRoots(), v.EarlierRoots()
	for _, root := range had {
		if !slices.Contains(has, root) {
			if err := t.Delete(c.manifests, previousKey(v.ID, root)); err != nil {
				return err
			}
		}
	}

	m := old.Manifest
	if m == nil || !slices.Contains(has, m.Root) || slices.Contains(had, m.Root) {
		return nil
	}
	details := &model.FileDetails{
		Source: old.Source, Plan: old.Plan, Done: old.Done, Excerpt: old.Excerpt,
		Captions: old.Captions, CaptionsPending: old.CaptionsPending, Chapters: old.Chapters,
		NextCaptions: v.TextTracks(), NextChapters: v.Chapters,
	}
	raw, err := json.Marshal(previousRow{Manifest: *m, Gate: old.Gate, ReplacedAt: v.UpdatedAt, Details: details})
	if err != nil {
		return fault.Wrap("origin/catalog.putPrevious", err)
	}
	return t.Put(c.manifests, previousKey(v.ID, m.Root), raw)
}

// previous reads the earlier files that sessions may finish, and on which terms. A file is left out if no single gate
// expresses both its last gate and the current one.
func (c *Catalog) previous(ctx context.Context, v model.Video) (files []*model.Manifest, terms []model.EarlierFile, err error) {
	const op = "origin/catalog.previous"
	for _, o := range v.Previous {
		r, err := c.readPrevious(v.ID, o.Root)
		if err != nil {
			return nil, nil, fault.Wrap(op, err)
		}
		if r == nil {
			continue
		}

		if len(r.Gate) == 0 { // the video had none yet, or an older release replaced the file
			r.Gate = v.Gate
		}
		if both, ok := gate.Both(r.Gate, v.Gate); ok {
			files = append(files, &r.Manifest)
			terms = append(terms, model.EarlierFile{Number: r.Number(), Gate: both, ReplacedAt: r.ReplacedAt})
		}
	}
	return files, terms, alive(ctx, op)
}

// EarlierFile is a file that a video had before a trim, a replacement or an undo.
type EarlierFile = model.StoredFile

// EarlierFiles returns every earlier file of v that is still stored, newest first, whatever its gate.
func (c *Catalog) EarlierFiles(ctx context.Context, v model.Video) ([]EarlierFile, error) {
	const op = "origin/catalog.EarlierFiles"
	var files []EarlierFile
	for _, root := range v.EarlierRoots() {
		r, err := c.readPrevious(v.ID, root)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		if r != nil {
			files = append(files, EarlierFile{Manifest: &r.Manifest, ReplacedAt: r.ReplacedAt, Gate: r.Gate, Details: r.Details})
		}
	}

	slices.SortFunc(files, func(a, b EarlierFile) int { return b.Manifest.Number() - a.Manifest.Number() })
	return files, alive(ctx, op)
}

// earlierRevisions returns the revisions of the captions that an undo could bring back.
func (c *Catalog) earlierRevisions(ctx context.Context, id model.VideoID) (revisions []string, err error) {
	var r row
	err = c.videos.View([]byte(id), func(raw []byte) error { return json.Unmarshal(raw, &r) })
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	files, err := c.EarlierFiles(ctx, r.Video)
	for _, f := range files {
		tracks := f.Manifest.TextTracks()
		if f.Details != nil {
			tracks = append(tracks, f.Details.Captions...)
		}
		for _, track := range tracks {
			revisions = append(revisions, track.Revision)
		}
	}
	return revisions, err
}

// readPrevious returns nil if the file has just been deleted.
func (c *Catalog) readPrevious(id model.VideoID, root string) (*previousRow, error) {
	raw, err := c.manifests.Get(previousKey(id, root))
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	var r previousRow
	if err := json.Unmarshal(raw, &r); err != nil {
		return nil, err
	}
	return &r, nil
}
