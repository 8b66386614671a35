package origin

import (
	"context"
	"encoding/json"
	"io"

	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

// buildArchive builds the export and import of videos.
func (r *role) buildArchive() (*archive.Archiver, *archive.Inbox, error) {
	check := func(raw json.RawMessage) error {
		if _, err := r.ParseGate(raw); err != nil {
			return err
		}
		return gate.Storable(raw)
	}
	archiver, err := archive.New(archive.Config{Recipients: r.Conf.Origin.KeyRecipients, CheckTitle: api.CheckTitle, CheckGate: check,
		AwaitRemovals: r.pipeline.AwaitRemovals}, r.store, r.keys, r.catalog)
	if err != nil {
		return nil, nil, err
	}
	inbox, err := archive.NewInbox(archiver, r.uploads, r.gateChanged, r.Log)
	if err != nil {
		return nil, nil, err
	}
	r.parts.AddService("imports", inbox.Run)
	return archiver, inbox, nil
}

// importer implements origin/api.Archive. After an import it asks the watchers to index the
// contracts of the new gate.
type importer struct {
	*archive.Archiver
	gateChanged func()
}

func (i importer) Import(ctx context.Context, r io.Reader, creator string, asNew bool) (archive.Imported, error) {
	in, err := i.Archiver.Import(ctx, r, creator, asNew)
	if err == nil {
		i.gateChanged()
	}
	return in, err
}
