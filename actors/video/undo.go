package video

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// An undo makes an earlier file the video's next one: the same segments, under a new number and new key windows
// (decision 117). It has three steps, and only the last changes what viewers get:
//
//  1. reserveWindows sets key windows aside, so that no other file gets the copied keys if the undo stops halfway.
//  2. Packager.Restore copies the keys and writes the playlists.
//  3. takeEarlierFile saves the record.

type (
	reserveWindows struct {
		Next        model.Replaces // as the caller has read the video
		Count       int
		Replacement model.VideoID // that has been given up, if any
	}
	takeEarlierFile struct {
		model.Undo
		From     model.StoredFile
		Manifest *model.Manifest // from Packager.Restore
	}
)

func (reserveWindows) event()  {}
func (takeEarlierFile) event() {}

// Undo brings back an earlier file with its captions and chapters. The current file becomes an earlier one. Repeating
// an undo that names its file changes nothing; repeating one that does not fails with Conflict.
func (s *Videos) Undo(ctx context.Context, id model.VideoID, u model.Undo) (model.Video, error) {
	const op = "actors/video.Undo"
	v, files, err := s.withEarlierFiles(ctx, id)
	if err != nil {
		return v, fault.Wrap(op, err)
	}
	if u.File != 0 && u.File == restoredFile(v) {
		return v, nil
	}

	from, err := fileToRestore(v, files, u.File)
	if err != nil {
		return v, err
	}
	if err := checkUndo(v, from, u); err != nil {
		return v, err
	}
	if err := s.giveUpIdleReplacement(ctx, v); err != nil {
		return v, fault.Wrap(op, err)
	}

	next := replacing(v)
	windows := from.Manifest.KeyWindows - from.Manifest.FirstWindow
	if _, err := s.command(ctx, op, id, reserveWindows{next, windows, v.Replacement}); err != nil {
		return v, err
	}
	m, err := s.ports.Packager.Restore(ctx, from.Manifest, next)
	if err != nil {
		return v, fault.Wrap(op, err)
	}
	return s.command(ctx, op, id, takeEarlierFile{u, from, m})
}

// restoredFile returns the number of the file that the current one was restored from, 0 if it was not.
func restoredFile(v model.Video) int {
	if v.Replaced == nil {
		return 0
	}
	return v.Replaced.RestoredFile
}

// defaultFile returns the number of the file for an undo that names none. After an undo there is none, so that a
// repeated command does not bring the unwanted file back.
func defaultFile(v model.Video) int {
	if restoredFile(v) != 0 {
		return 0
	}
	return v.Manifest.Number() - 1
}

// fileToRestore finds the file with this number, or the default one for 0.
func fileToRestore(v model.Video, files []model.StoredFile, number int) (model.StoredFile, error) {
	wanted := number
	if wanted == 0 {
		wanted = defaultFile(v)
	}
	if file, found := fileNumbered(files, wanted); found {
		return file, nil
	}

	var reason string
	switch {
	case number != 0 && number != v.Manifest.Number()-1:
		reason = fmt.Sprintf("file %d is not stored under that number: it was deleted, or an undo gave it the next one", number)
	case v.Replaced == nil:
		reason = "the video has not been trimmed or replaced on this origin"
	case wanted == 0:
		reason = "the last change was already undone on " + dateOf(v.Replaced.At)
	case v.Replaced.PreviousDeletedAt.IsZero():
		reason = "the earlier file has been deleted"
	default:
		reason = "the earlier file was deleted on " + dateOf(v.Replaced.PreviousDeletedAt)
	}
	if len(files) > 0 {
		reason += ". To bring back another stored file, name it: " + listOf(files)
	}
	return model.StoredFile{}, fault.New("actors/video.Undo", fault.Conflict, "nothing to undo: %s", reason)
}

// listOf names files with their lengths, as in "file 2 (1:30), file 1 (2:10)".
func listOf(files []model.StoredFile) string {
	var names []string
	for _, f := range files {
		names = append(names, fmt.Sprintf("file %d (%s)", f.Manifest.Number(), chapterlist.RoundedClock(f.Manifest.Duration.Seconds())))
	}
	return strings.Join(names, ", ")
}

// checkUndo returns why v cannot get a stored file back as the creator has asked, or nil.
func checkUndo(v model.Video, from model.StoredFile, u model.Undo) error {
	if gateChanged(v, from) && !u.UseCurrentGate {
		return fault.At("actors/video.Undo", fault.Conflict, "/use_current_gate",
			"the gate has changed since that file was replaced, and may open it to more people: confirm the current gate, or change it back")
	}
	removeEarlierFile(&v, from.Manifest.Root)
	if v.KeepsFile(u.KeepPrevious) {
		return checkKeeping(v, v.Manifest)
	}
	return nil
}

// gateChanged reports whether the current gate may admit somebody whom the last gate of a file did not.
func gateChanged(v model.Video, f model.StoredFile) bool {
	return len(f.Gate) > 0 && !gate.IsPublic(f.Gate) && string(f.Gate) != string(v.Gate)
}

// giveUpIdleReplacement deletes a replacement that has failed or never got a file, and refuses any other.
func (s *Videos) giveUpIdleReplacement(ctx context.Context, v model.Video) error {
	if v.Replacement == "" {
		return nil
	}

	next, err := s.ports.Catalog.Get(ctx, v.Replacement)
	if err == nil {
		isIdle := next.State == model.Failed || (next.State == model.Created && !next.AwaitsSupply())
		if !isIdle {
			return fault.New("actors/video.Undo", fault.Conflict,
				"the video is getting a new file: wait for it, or cancel it by deleting the record %s", next.ID)
		}
		err = s.Delete(ctx, next.ID)
	}
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	return nil
}

func changedMeanwhile() error {
	return fault.New("actors/video.Undo", fault.Conflict, "the video's files were just changed by another request: look at them, and try again")
}

func withReservedWindows(v model.Video, e reserveWindows) (*model.Video, error) {
	if e.Next != replacing(v) || e.Replacement != v.Replacement {
		return nil, changedMeanwhile()
	}

	v.Replacement = ""
	v.ReservedWindows = e.Next.FirstWindow + e.Count
	return &v, nil
}

// undone returns the record with a restored file.
func undone(v model.Video, e takeEarlierFile, now time.Time) (*model.Video, error) {
	isNext := v.Replacement == "" && e.Manifest.Number() == v.Manifest.Number()+1
	if !isNext || !slices.Contains(v.EarlierRoots(), e.From.Manifest.Root) {
		return nil, changedMeanwhile()
	}
	if err := checkUndo(v, e.From, e.Undo); err != nil {
		return nil, err
	}

	var shift *float64
	if trim := v.Trim(v.ID); trim != nil && trim.File == e.From.Manifest.Number() {
		shift = new(-trim.From)
	}

	removeEarlierFile(&v, e.From.Manifest.Root)
	notes := retireFile(&v, now, finishWithin, v.KeepsFile(e.KeepPrevious))
	v.Manifest = e.Manifest
	v.AV1Status = v.Manifest.AV1Status()
	if v.AV1 != nil {
		askedForAV1(&v, *v.AV1)
	}

	was := e.From.Details
	if was == nil {
		was = &model.FileDetails{Chapters: v.Chapters}
		notes = append(notes, chaptersNotSaved)
	}
	v.Source, v.Plan, v.Done = was.Source, was.Plan, was.Done
	v.Supply = model.Supply{Excerpt: was.Excerpt}
	v.Captions, v.CaptionsPending = was.Captions, was.CaptionsPending
	v.Chapters = was.Chapters

	fileChanged(&v, shift, now, notes)
	v.Replaced.RestoredFile = e.From.Manifest.Number()
	return &v, nil
}

func removeEarlierFile(v *model.Video, root string) {
	v.Previous = slices.DeleteFunc(slices.Clone(v.Previous), func(c model.OldCut) bool { return c.Root == root })
	v.Kept = slices.DeleteFunc(slices.Clone(v.Kept), func(k model.KeptFile) bool { return k.Root == root })
}

const chaptersNotSaved = "an older release replaced that file and did not save its chapters: the chapters stay as they are, so check them"

// undoWarnings says what the creator would lose or should know if v got a stored file back.
func undoWarnings(v model.Video, f model.StoredFile) (warnings []string) {
	if gateChanged(v, f) {
		warnings = append(warnings, "the gate has changed since that file was replaced: everybody whom the current gate admits can watch it")
	}
	if v.Manifest.Traced && !f.Manifest.Traced {
		warnings = append(warnings, "that file has no marks, so its copies cannot be traced")
	}
	if f.Manifest.IsShow() {
		warnings = append(warnings, "that file is the show as it was sent: it must be transcoded again before it can be trimmed")
	}

	after := v
	removeEarlierFile(&after, f.Manifest.Root)
	if _, isDeleted := makingRoom(after); isDeleted {
		warnings = append(warnings, "this deletes the oldest earlier file that is not kept: it cannot be brought back or traced afterwards")
	}

	was := f.Details
	if was == nil {
		if len(v.TextTracks()) > 0 {
			warnings = append(warnings, "the video gets the captions that it had with that file, without any later changes")
		}
		return append(warnings, chaptersNotSaved)
	}

	var changed []string
	for _, c := range v.TextTracks() {
		isSame := func(then model.Caption) bool {
			then.NeedsReview = c.NeedsReview
			return then == c
		}
		if !slices.ContainsFunc(was.NextCaptions, isSame) {
			changed = append(changed, captionsName(c))
		}
	}
	if len(changed) > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"the captions have changed since then (%s). The present ones stay with the current file, and are deleted with it: "+
				"download them if you need them", strings.Join(changed, ", ")))
	}
	if len(v.Chapters) > 0 && !slices.Equal(v.Chapters, was.NextChapters) {
		warnings = append(warnings,
			"the chapters have changed since then. The present ones stay with the current file, and are deleted with it: copy them if you need them")
	}
	return warnings
}
