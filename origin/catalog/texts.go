package catalog

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxTextBytes is the largest text of a caption track.
const maxTextBytes = 1 << 20

func textKey(video model.VideoID, revision string) []byte {
	return []byte(string(video) + "/" + revision)
}

// PutText stores the captions that a creator uploaded for a video. It returns the revision, which is the same for the same
// text.
func (c *Catalog) PutText(ctx context.Context, video model.VideoID, text []byte) (revision string, err error) {
	const op = "origin/catalog.PutText"
	if len(text) > maxTextBytes {
		return "", fault.New(op, fault.TooLarge, "the captions are %d bytes, limit %d", len(text), maxTextBytes)
	}
	if err := alive(ctx, op); err != nil {
		return "", err
	}
	sum := sha256.Sum256(text)
	revision = hex.EncodeToString(sum[:8])
	return revision, fault.Wrap(op, c.texts.Put(textKey(video, revision), text))
}

// Text returns captions that PutText stored.
func (c *Catalog) Text(ctx context.Context, video model.VideoID, revision string) ([]byte, error) {
	const op = "origin/catalog.Text"
	if err := alive(ctx, op); err != nil {
		return nil, err
	}
	text, err := c.texts.Get(textKey(video, revision))
	return text, fault.Wrap(op, err)
}

// KeepTexts deletes all texts of a video but these revisions, and those of its earlier files.
func (c *Catalog) KeepTexts(ctx context.Context, video model.VideoID, revisions ...string) error {
	const op = "origin/catalog.KeepTexts"
	earlier, err := c.earlierRevisions(ctx, video)
	if err != nil {
		return fault.Wrap(op, err)
	}
	revisions = slices.Concat(revisions, earlier)

	prefix := textKey(video, "")
	var old [][]byte
	err = c.texts.Scan(prefix, nil, func(key, _ []byte) (bool, error) {
		if !slices.Contains(revisions, string(key[len(prefix):])) {
			old = append(old, bytes.Clone(key))
		}
		return true, alive(ctx, op)
	})
	for _, key := range old {
		if err == nil {
			err = c.texts.Delete(key)
		}
	}
	return fault.Wrap(op, err)
}
