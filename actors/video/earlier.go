package video

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// An earlier file is stored while it is in one of two lists: Previous, for its viewers, and Kept, for tracing. Edges
// only learn of the first.

const (
	// finishWithin is how long viewers can finish the content with which they began.
	finishWithin = 24 * time.Hour
	// maxPrevious is how many contents are kept for them.
	maxPrevious = 3
	// keepFor is how long a file is kept for tracing. Its viewers are not remembered for longer.
	keepFor = 400 * 24 * time.Hour
)

// The commands of DropPrevious, KeepFile and ReleaseFile.
type (
	dropPrevious struct{}
	keepFile     struct{ Manifest *model.Manifest }
	releaseFile  struct{ Number int }
)

func (dropPrevious) event() {}
func (keepFile) event()     {}
func (releaseFile) event()  {}

// DropPrevious ends the sessions of a video's earlier files, and deletes those that are not kept for tracing. It does
// nothing if there are none.
func (s *Videos) DropPrevious(ctx context.Context, id model.VideoID) (model.Video, error) {
	return s.command(ctx, "actors/video.DropPrevious", id, dropPrevious{})
}

// KeepFile keeps an earlier file for tracing, after its viewers have lost it. It fails with Conflict if the file is not
// traced, or the video has reached the limit.
func (s *Videos) KeepFile(ctx context.Context, id model.VideoID, number int) (model.Video, error) {
	const op = "actors/video.KeepFile"
	v, files, err := s.withEarlierFiles(ctx, id)
	if err != nil {
		return v, fault.Wrap(op, err)
	}

	file, found := fileNumbered(files, number)
	if !found {
		return v, notStored(number)
	}
	return s.command(ctx, op, id, keepFile{file.Manifest})
}

// ReleaseFile reverses KeepFile. The file is deleted at once, unless its viewers may still finish it.
func (s *Videos) ReleaseFile(ctx context.Context, id model.VideoID, number int) (model.Video, error) {
	return s.command(ctx, "actors/video.ReleaseFile", id, releaseFile{number})
}

// EarlierFiles describes the earlier files of a video that are still stored, newest first.
func (s *Videos) EarlierFiles(ctx context.Context, id model.VideoID) ([]model.FileStatus, error) {
	v, files, err := s.withEarlierFiles(ctx, id)
	if err != nil {
		return nil, fault.Wrap("actors/video.EarlierFiles", err)
	}

	leaving, isDeleted := makingRoom(v)
	var all []model.FileStatus
	for _, f := range files {
		m := f.Manifest
		all = append(all, model.FileStatus{
			File: m.Number(), Seconds: m.Duration.Seconds(), Traced: m.Traced, Kept: isKept(v, m.Number()),
			ReplacedAt: f.ReplacedAt, StoredUntil: v.StoredUntil(m.Root), DeletedNext: isDeleted && m.Root == leaving,
			IsDefault: m.Number() == defaultFile(v), GateChanged: gateChanged(v, f), UndoWarnings: undoWarnings(v, f),
		})
	}
	return all, nil
}

func (s *Videos) withEarlierFiles(ctx context.Context, id model.VideoID) (model.Video, []model.StoredFile, error) {
	v, err := s.ports.Catalog.Get(ctx, id)
	if err != nil {
		return v, nil, err
	}

	files, err := s.ports.Catalog.EarlierFiles(ctx, v)
	return v, files, err
}

func fileNumbered(files []model.StoredFile, number int) (model.StoredFile, bool) {
	i := slices.IndexFunc(files, func(f model.StoredFile) bool { return f.Manifest.Number() == number })
	if i < 0 {
		return model.StoredFile{}, false
	}
	return files[i], true
}

func notStored(number int) error {
	return fault.New("actors/video", fault.Conflict, "file %d is not among the video's earlier files that are still stored", number)
}

func isKept(v model.Video, number int) bool {
	return slices.ContainsFunc(v.Kept, func(k model.KeptFile) bool { return k.File == number })
}

// checkKeeping returns why v cannot keep a file for tracing, or nil.
func checkKeeping(v model.Video, m *model.Manifest) error {
	const op = "actors/video.checkKeeping"
	switch {
	case !m.Traced:
		return fault.New(op, fault.Conflict, "only a file with marked copies can be kept for tracing, and this one has none")
	case len(v.Kept) >= model.MaxKept:
		return fault.New(op, fault.Conflict, "the video already keeps %d files for tracing, which is the limit: release one first", model.MaxKept)
	}
	return nil
}

// keep adds a file to those that v keeps for tracing.
func keep(v *model.Video, m *model.Manifest, now time.Time) error {
	if err := checkKeeping(*v, m); err != nil {
		return err
	}

	kept := model.KeptFile{File: m.Number(), Root: m.Root, Until: now.Add(keepFor).UTC().Round(0)}
	v.Kept = append(slices.Clone(v.Kept), kept)
	return nil
}

// withEarlierFileChange returns the record after a command about earlier files, nil if it would not change.
func withEarlierFileChange(v model.Video, e event, now time.Time) (*model.Video, error) {
	switch e := e.(type) {
	case dropPrevious:
		if len(v.Previous) == 0 {
			return nil, nil
		}
		giveUp(&v, now, func(model.OldCut) bool { return true }, func(model.KeptFile) bool { return false })
	case keepFile:
		if isKept(v, e.Manifest.Number()) {
			return nil, nil
		}
		if !slices.Contains(v.EarlierRoots(), e.Manifest.Root) {
			return nil, notStored(e.Manifest.Number())
		}
		if err := keep(&v, e.Manifest, now); err != nil {
			return nil, err
		}
	case releaseFile:
		if !isKept(v, e.Number) {
			return nil, nil
		}
		giveUp(&v, now, func(model.OldCut) bool { return false }, func(k model.KeptFile) bool { return k.File == e.Number })
	}
	return &v, nil
}

// giveUp removes the matching entries from both lists. If that deletes the file that the current one replaced, it notes
// the time.
func giveUp(v *model.Video, now time.Time, previous func(model.OldCut) bool, kept func(model.KeptFile) bool) {
	hasPredecessor := func() bool { return len(v.Previous) > 0 || isKept(*v, v.Manifest.Number()-1) }
	had := hasPredecessor()
	v.Previous = slices.DeleteFunc(slices.Clone(v.Previous), previous)
	v.Kept = slices.DeleteFunc(slices.Clone(v.Kept), kept)

	if had && !hasPredecessor() && v.Replaced != nil {
		replaced := *v.Replaced
		replaced.PreviousDeletedAt = now.UTC().Round(0)
		v.Replaced = &replaced
	}
}

// makingRoom returns the root of the file that viewers lose at the next change, empty if there is room for another. It
// prefers a kept file, which stays stored.
func makingRoom(v model.Video) (root string, isDeleted bool) {
	if len(v.Previous) < maxPrevious {
		return "", false
	}

	for _, c := range v.Previous {
		if slices.ContainsFunc(v.Kept, func(k model.KeptFile) bool { return k.Root == c.Root }) {
			return c.Root, false
		}
	}
	return v.Previous[0].Root, true
}

// retireFile makes the current file of v an earlier one, which its viewers have this long to finish. It returns notes
// for the creator.
func retireFile(v *model.Video, now time.Time, forViewers time.Duration, forTracing bool) (notes []string) {
	m := v.Manifest
	leaving, isDeleted := makingRoom(*v)
	if isDeleted && forViewers > 0 {
		notes = append(notes, fmt.Sprintf("the oldest earlier file was deleted, because a video has at most %d that are not kept", maxPrevious))
	}

	v.Previous = slices.DeleteFunc(slices.Clone(v.Previous), func(c model.OldCut) bool { return c.Root == leaving })
	v.Previous = append(v.Previous, model.OldCut{Root: m.Root, Until: now.Add(forViewers).UTC().Round(0)})
	if forViewers == 0 {
		for i := range v.Previous {
			v.Previous[i].Until = now.UTC().Round(0) // timeCame follows at once
		}
	}
	if !m.Traced {
		return notes
	}

	if forTracing {
		if err := keep(v, m, now); err != nil { // other files were kept while the new one was prepared
			notes = append(notes, "the old file was not kept: "+fault.Detail(err))
		}
	}
	switch until := dateOf(v.StoredUntil(m.Root)); {
	case isKept(*v, m.Number()):
		return append(notes, "the old file was kept, so that its copies can be traced")
	case forViewers == 0:
		return append(notes, "the old file was deleted, so its copies cannot be traced")
	default:
		return append(notes, fmt.Sprintf("copies of the old file can be traced until %s, unless you keep it for longer or delete it", until))
	}
}

func dateOf(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 MST") }

// forgotten returns the roots of the earlier files that a change has deleted, and of a poster that went with its frame.
func forgotten(before, after model.Video) []string {
	stored := after.EarlierRoots()
	roots := slices.DeleteFunc(before.EarlierRoots(), func(root string) bool { return slices.Contains(stored, root) })

	hasNewFile := before.Manifest.Number() != after.Manifest.Number()
	if hasNewFile && before.Poster != nil && after.Poster == nil {
		roots = append(roots, before.Poster.CID)
	}
	return roots
}
