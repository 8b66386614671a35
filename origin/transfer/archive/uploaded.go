package archive

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// State is the state of an uploaded archive.
type State string

// The states. An Uploaded archive waits for a request to import it. If an import was interrupted,
// or failed for a reason other than the archive itself, the archive is Uploaded again.
const (
	Uploading State = "uploading"
	Uploaded  State = "uploaded"
	Importing State = "importing"
	Finished  State = "imported"
	Refused   State = "refused"
)

// Upload is an uploaded archive as its creator sees it.
type Upload struct {
	Upload      string    `json:"upload"`
	Filename    string    `json:"filename,omitempty"`
	Fingerprint string    `json:"fingerprint,omitempty"`
	Size        int64     `json:"size"`
	Offset      int64     `json:"offset"`
	State       State     `json:"state"`
	Checked     int64     `json:"checked"` // bytes that the import has read
	ExpiresAt   time.Time `json:"expires_at"`
	outcome
}

// outcome is the result of an import, as it is stored with the upload.
type outcome struct {
	New    bool      `json:"new"`              // imported under a new id
	Result *Imported `json:"result,omitempty"` // without the manifest
	// Problem is why the archive was refused, or why its last import failed.
	Problem *fault.Problem `json:"problem,omitempty"`
}

// Get returns an archive that its creator has uploaded or is uploading.
func (i *Inbox) Get(id, creator string) (Upload, error) {
	const op = "origin/transfer/archive.Get"
	i.mu.Lock() // so that an import that ends now is seen either as running or as finished
	defer i.mu.Unlock()
	info, err := i.uploads.Lookup(id)
	if err != nil || !info.Archive || info.Creator != creator {
		return Upload{}, fault.New(op, fault.NotFound, "no archive %.40q", id)
	}
	a, err := uploadOf(info, i.attempts[id])
	return a, fault.Wrap(op, err)
}

// List returns all archives of a creator, sorted by upload.
func (i *Inbox) List(creator string) ([]Upload, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	var out []Upload
	for _, info := range i.uploads.List() {
		if !info.Archive || info.Creator != creator {
			continue
		}
		a, err := uploadOf(info, i.attempts[info.ID])
		if err != nil {
			return nil, fault.Wrap("origin/transfer/archive.List", err)
		}
		out = append(out, a)
	}
	slices.SortFunc(out, func(a, b Upload) int { return cmp.Compare(a.Upload, b.Upload) })
	return out, nil
}

// uploadOf combines an upload's record with its last import, if there was one.
func uploadOf(info upload.Info, t *attempt) (Upload, error) {
	a := Upload{Upload: info.ID, Filename: info.Filename, Fingerprint: info.Fingerprint, Size: info.Size, Offset: info.Offset,
		State: Uploading, ExpiresAt: info.ExpiresAt.UTC().Truncate(time.Second)}
	if t != nil {
		a.outcome, a.Checked = t.outcome, t.checked.Load()
	}
	if info.Outcome != nil {
		if err := json.Unmarshal(info.Outcome, &a.outcome); err != nil {
			return a, fault.New("origin/transfer/archive.uploadOf", fault.Internal, "outcome of upload %s: %w", info.ID, err)
		}
		a.Checked = info.Size
	}
	switch {
	case t != nil && t.running:
		a.State = Importing
	case a.Result != nil:
		a.State = Finished
	case info.Outcome != nil:
		a.State = Refused
	case info.Offset == info.Size:
		a.State = Uploaded
	}
	return a, nil
}
