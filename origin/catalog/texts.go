package catalog

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// maxTextBytes is the largest text of a caption track.
const maxTextBytes = 1 << 20

func textKey(video model.VideoID, revision string) []byte {
	return []byte(string(video) + "/" + revision)
}

// Sealer encrypts rows; *crypt.Sealer implements it.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

// PutText stores captions of a video, and returns their revision, which is the same for the same text. Generated ones are
// sealed, because they would put every lesson's words into the database.
func (c *Catalog) PutText(ctx context.Context, video model.VideoID, kind model.TextKind, text []byte) (revision string, err error) {
	const op = "origin/catalog.PutText"
	if len(text) > maxTextBytes {
		return "", fault.New(op, fault.TooLarge, "the captions are %d bytes, limit %d", len(text), maxTextBytes)
	}
	if err := alive(ctx, op); err != nil {
		return "", err
	}

	sum := sha256.Sum256(text)
	revision = string(kind) + hex.EncodeToString(sum[:8])
	key := textKey(video, revision)
	if kind == model.UploadedText {
		return revision, fault.Wrap(op, c.texts.Put(key, text))
	}
	return revision, fault.Wrap(op, c.allTexts().Put(key, c.cfg.Texts.Seal(text, string(key))))
}

// allTexts reads both formats, and writes that of sealed texts.
func (c *Catalog) allTexts() *kv.Bucket {
	return c.texts.WithFormat(compat.SealedCaptions)
}

// Text returns captions that PutText stored.
func (c *Catalog) Text(ctx context.Context, video model.VideoID, revision string) ([]byte, error) {
	const op = "origin/catalog.Text"
	if err := alive(ctx, op); err != nil {
		return nil, err
	}

	key := textKey(video, revision)
	text, err := c.allTexts().Get(key)
	if err == nil && model.KindOfText(revision) != model.UploadedText {
		text, err = c.cfg.Texts.Open(text, string(key))
	}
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
	err = c.allTexts().Scan(prefix, nil, func(key, _ []byte) (bool, error) {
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
