package archive

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/store"
)

// Files in the root folder, next to store.ContentName.
const (
	videoFile   = "video.json"
	keysName    = "keys.sealed"
	viewersName = "viewers.sealed" // of a traced video
)

// The formats of archives. The first release reads only the first one. It would reject the captions and preview pictures of the
// second one as unknown files.
const (
	format1 = "streamgate video 1"
	format2 = "streamgate video 2"
	// format3 is for videos whose file was replaced: their first key window is not 0.
	format3 = "streamgate video 3"
	// format4 is for audio tracks with titles or roles, whose playlist older releases would take for a forged one.
	format4 = "streamgate video 4"
	// format5 is for videos with an AV1 ladder.
	format5 = "streamgate video 5"
	// format6 is for traced videos.
	format6 = "streamgate video 6"
)

// formatOf returns the oldest format that can hold a video.
func formatOf(m *model.Manifest) string {
	if m.Traced {
		return format6
	}
	if m.AV1 != nil {
		return format5
	}
	if slices.ContainsFunc(m.Renditions, func(r model.RenditionContent) bool { return r.Title != "" || r.Role != "" }) {
		return format4
	}
	if m.FirstWindow > 0 {
		return format3
	}
	if len(m.Captions) > 0 || m.Sprites != nil {
		return format2
	}
	return format1
}

const (
	maxVideoFileBytes = 64 << 20 // hours of segments in JSON
	maxKeysBytes      = 32 << 20 // two years of video
	idBytes           = 10       // 16 letters
)

// videoJSON is video.json, the description of the video in an archive.
type videoJSON struct {
	Format   string          `json:"format"`
	Title    string          `json:"title"`
	Gate     json.RawMessage `json:"gate,omitempty"`
	Source   *model.Source   `json:"source,omitempty"`
	Manifest *model.Manifest `json:"manifest"`
	creatorDetails
}

// creatorDetails is what the creator says about the video.
type creatorDetails struct {
	model.PublicDetails
	ExternalID string            `json:"external_id,omitempty"`
	Metadata   map[string]string `json:"metadata,omitempty"`
}

// applyTo sets the fields of a video.
func (a creatorDetails) applyTo(v *model.Video) {
	v.PublicDetails, v.ExternalID, v.Metadata = a.PublicDetails, a.ExternalID, a.Metadata
	v.Trailer = "" // another video, which the archive does not have
}

// Catalog stores videos; *catalog.Catalog implements it.
type Catalog interface {
	// Has also finds a video in the trash.
	Has(id model.VideoID) bool
	Create(ctx context.Context, v model.Video) (model.Video, error)
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	Viewers(ctx context.Context, video model.VideoID, take func([]model.Wallet) error) error
	NoteViewers(video model.VideoID, wallets []model.Wallet) error
}

// Config configures an Archiver.
type Config struct {
	// Recipients are the other origins that keys may be sealed to.
	Recipients []string
	CheckTitle func(string) error
	CheckGate  func(json.RawMessage) error
	// AwaitRemovals returns once the content of deleted videos is gone. It may be nil.
	AwaitRemovals func()
}

// Archiver exports and imports videos. It is safe for concurrent use.
type Archiver struct {
	cfg   Config
	blobs *store.Store
	keys  *crypt.Keys
	cat   Catalog

	mu        sync.Mutex             // guards importing
	importing map[model.VideoID]bool // ids that are being imported

	envelopes envelopes
}

// New makes an archiver.
func New(cfg Config, blobs *store.Store, keys *crypt.Keys, cat Catalog) (*Archiver, error) {
	const op = "origin/transfer/archive.New"
	if cfg.CheckTitle == nil || cfg.CheckGate == nil || blobs == nil || keys == nil || cat == nil {
		return nil, fault.New(op, fault.Invalid, "a part is nil")
	}
	for _, r := range cfg.Recipients {
		if err := crypt.CheckRecipient(r); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	return &Archiver{cfg: cfg, blobs: blobs, keys: keys, cat: cat, importing: map[model.VideoID]bool{}}, nil
}

// Recipient returns the public key to which other origins seal keys for this one.
func (a *Archiver) Recipient() string { return a.keys.Recipient() }

// Export prepares the archive of a packaged video. If withKeys is set, the keys are sealed to
// recipient, which must be in Config.Recipients; empty stands for this origin.
func (a *Archiver) Export(ctx context.Context, id model.VideoID, withKeys bool, recipient string) (*store.Archive, error) {
	const op = "origin/transfer/archive.Export"
	v, err := a.cat.Get(ctx, id)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if v.Manifest.IsShow() {
		return nil, fault.New(op, fault.Conflict, "a show can be exported once it has ended and its recording is transcoded")
	}
	if v.Manifest == nil {
		return nil, fault.New(op, fault.Conflict, "the video is %s: only packaged videos can be exported", v.State)
	}
	raw, err := json.Marshal(videoJSON{Format: formatOf(v.Manifest), Title: v.Title, Gate: v.Gate, Source: v.Source, Manifest: v.Manifest,
		creatorDetails: creatorDetails{v.PublicDetails, v.ExternalID, v.Metadata}})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	files := map[string][]byte{videoFile: raw}
	if withKeys {
		if files[keysName], err = a.seal(ctx, v.Manifest, recipient); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	if withKeys && v.Manifest.Traced {
		if files[viewersName], err = a.sealViewers(ctx, v.Manifest, recipient); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	out, err := a.blobs.Archive(ctx, v.Manifest.Root, files)
	return out, fault.Wrap(op, err)
}

// claim keeps other imports from using the same id until release.
func (a *Archiver) claim(id model.VideoID) (release func(), err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.importing[id] {
		return nil, fault.New("origin/transfer/archive.claim", fault.Conflict, "video %s is already being imported", id)
	}
	a.importing[id] = true
	return func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		delete(a.importing, id)
	}, nil
}

// newID returns a random video id.
func newID() model.VideoID {
	var b [idBytes]byte
	_, _ = rand.Read(b[:]) // never returns an error
	return id(b)
}

// idFor derives the new video id from an uploaded archive, so that an import that is repeated
// after a crash does not create a second video.
func idFor(upload string) model.VideoID {
	sum := sha256.Sum256([]byte("streamgate import\n" + upload))
	return id([idBytes]byte(sum[:]))
}

func id(b [idBytes]byte) model.VideoID {
	return model.VideoID(strings.ToLower(base32.StdEncoding.EncodeToString(b[:])))
}
