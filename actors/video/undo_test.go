package video

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

var noon = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

func tracedFile(number int) *model.Manifest {
	return &model.Manifest{Root: fmt.Sprint("file ", number), Cut: number, FirstWindow: 4 * (number - 1), KeyWindows: 4 * number, Traced: true}
}

// edited returns the state of a traced video whose file was replaced once for each value, which says whether to keep it.
func edited(t *testing.T, keeps ...bool) *State {
	t.Helper()
	s := newState(noon)
	s.v = model.Video{ID: "v", State: model.Published, Manifest: tracedFile(1)}
	for i, keep := range keeps {
		s.v.Replacement = "next"
		with := model.Video{ID: "next", Manifest: tracedFile(i + 2), Replaces: &model.Replaces{KeepPrevious: keep}}
		s.mustChange(t, takeFile{Video: with})
	}
	return s
}

func (s *State) mustChange(t *testing.T, e event) {
	t.Helper()
	v, err := s.changed(noon, e)
	if err != nil || v == nil {
		t.Fatalf("%T: %+v, %v", e, v, err)
	}
	s.v = *v
}

// deletedAfter lets time pass, and returns the roots of the files that are then deleted.
func (s *State) deletedAfter(d time.Duration) []string {
	before := s.v
	s.saved(noon.Add(d), s.timeCame(noon.Add(d))[0].(save).Video)
	return forgotten(before, s.v)
}

func TestAKeptFileOutlivesLaterEditsAndItsViewers(t *testing.T) {
	s := edited(t, true, false, false, false)
	if roots := s.v.EarlierRoots(); len(s.v.Previous) != maxPrevious || !slices.Contains(roots, "file 1") {
		t.Fatalf("after four edits: %v", roots)
	}

	if gone := s.deletedAfter(finishWithin); len(gone) != 3 || slices.Contains(gone, "file 1") || len(s.v.Previous) > 0 {
		t.Errorf("after a day, %v are deleted, and viewers get %v", gone, s.v.Previous)
	}
	_, err := fileToRestore(s.v, []model.StoredFile{{Manifest: tracedFile(1)}}, 0)
	if want := "was deleted on 2030-01-02 12:00 UTC. To bring back another stored file, name it: file 1 (0:00)"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("an undo after a day: %v", err)
	}

	if gone := s.deletedAfter(keepFor); !slices.Equal(gone, []string{"file 1"}) {
		t.Errorf("in the end, %v are deleted", gone)
	}
}

func TestAFourthChangeDeletesAFileOnlyIfNoneIsKeptAndSaysSo(t *testing.T) {
	s := edited(t, false, true, false, false)
	if roots := s.v.EarlierRoots(); len(roots) != 4 || len(s.v.Previous) != maxPrevious {
		t.Errorf("with a kept file, %v are stored, and viewers get %v", roots, s.v.Previous)
	}
	if root, isDeleted := makingRoom(s.v); root != "file 1" || !isDeleted {
		t.Errorf("the next change takes %q, and deletes it: %v", root, isDeleted)
	}
	if warnings := undoWarnings(s.v, model.StoredFile{Manifest: tracedFile(2)}); !strings.Contains(fmt.Sprint(warnings), "deletes the oldest") {
		t.Errorf("bringing back the kept file warns %q", warnings)
	}
	if warnings := undoWarnings(s.v, model.StoredFile{Manifest: tracedFile(4)}); strings.Contains(fmt.Sprint(warnings), "deletes") {
		t.Errorf("an ordinary undo warns %q", warnings)
	}

	s = edited(t, false, false, false, false)
	if slices.Contains(s.v.EarlierRoots(), "file 1") || !strings.Contains(fmt.Sprint(s.v.Replaced.Notes), "oldest earlier file was deleted") {
		t.Errorf("%v are stored, with the notes %q", s.v.EarlierRoots(), s.v.Replaced.Notes)
	}
}

func TestKeepingIsRefusedRatherThanPushingAFileOut(t *testing.T) {
	s := edited(t, true, true, true, true, true, true)
	if len(s.v.Kept) != model.MaxKept || s.v.Kept[0].File != 1 || !strings.Contains(fmt.Sprint(s.v.Replaced.Notes), "was not kept") {
		t.Errorf("kept %v, notes %v", s.v.Kept, s.v.Replaced.Notes)
	}
	if _, err := s.changed(noon, keepFile{tracedFile(6)}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("one more: %v", err)
	}

	s.mustChange(t, releaseFile{1})
	s.mustChange(t, keepFile{tracedFile(6)})
}

func TestNoFileGetsTheWindowsOfAnUnfinishedUndo(t *testing.T) {
	s := edited(t, false)
	reserve := reserveWindows{Next: replacing(s.v), Count: 4}
	s.mustChange(t, reserve)
	if next := replacing(s.v); next.FirstWindow != 12 {
		t.Errorf("the next file begins with window %d", next.FirstWindow)
	}
	if _, err := s.changed(noon, reserve); fault.KindOf(err) != fault.Conflict {
		t.Errorf("another undo got the same windows: %v", err)
	}
}

func TestAnUndoIsRefusedIfTheVideoChangedMeanwhile(t *testing.T) {
	gated := json.RawMessage(`{"allow":[]}`)
	for name, change := range map[string]func(*model.Video){
		"its file was deleted": func(v *model.Video) { v.Previous = nil },
		"a replacement began":  func(v *model.Video) { v.Replacement = "next" },
		"it got another file":  func(v *model.Video) { v.Manifest = tracedFile(3) },
		"it was made public":   func(v *model.Video) { v.Gate = json.RawMessage(model.PublicGate) },
	} {
		s := edited(t, false)
		s.v.Gate = gated
		undo := takeEarlierFile{From: model.StoredFile{Manifest: tracedFile(1), Gate: gated}, Manifest: tracedFile(3)}
		if _, err := s.changed(noon, undo); err != nil {
			t.Fatal(err)
		}

		change(&s.v)
		if _, err := s.changed(noon, undo); fault.KindOf(err) != fault.Conflict {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAnUndoSaysThatAnOlderReleaseSavedNoChapters(t *testing.T) {
	s := edited(t, false)
	s.v.Chapters = []model.Chapter{{Title: "Knots"}}
	s.mustChange(t, takeEarlierFile{From: model.StoredFile{Manifest: tracedFile(1)}, Manifest: tracedFile(3)})
	if len(s.v.Chapters) != 1 || !slices.Contains(s.v.Replaced.Notes, chaptersNotSaved) {
		t.Errorf("chapters %v, notes %v", s.v.Chapters, s.v.Replaced.Notes)
	}
}
