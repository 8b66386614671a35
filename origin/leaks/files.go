package leaks

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// file is a traced file of a video. Each has a mark of its own.
type file struct {
	*model.Manifest
	isEarlier  bool
	replacedAt time.Time // zero if unknown
}

// history has the files that copies of a video are compared with.
type history struct {
	files     []file    // newest first
	changedAt time.Time // zero if the video still has its first file
}

// historyOf fails with Conflict if no traced file is stored.
func (s *Service) historyOf(ctx context.Context, id model.VideoID) (h history, err error) {
	const op = "origin/leaks.historyOf"
	v, err := s.cfg.Catalog.Get(ctx, id)
	if err != nil {
		return h, fault.Wrap(op, err)
	}
	earlier, err := s.cfg.Catalog.EarlierFiles(ctx, v)
	if err != nil {
		return h, fault.Wrap(op, err)
	}

	if v.Replaced != nil {
		h.changedAt = v.Replaced.At
	}
	if v.Manifest != nil && v.Manifest.Traced {
		h.files = append(h.files, file{Manifest: v.Manifest})
	}
	for _, e := range earlier {
		if e.Manifest.Traced {
			h.files = append(h.files, file{Manifest: e.Manifest, isEarlier: true, replacedAt: e.ReplacedAt})
		}
	}

	switch {
	case len(h.files) > 0:
		return h, nil
	case v.HasTracedFile():
		return h, fault.New(op, fault.Conflict, "the video is %s: trace the copy once its file is ready", v.State)
	case !h.changedAt.IsZero():
		return h, fault.New(op, fault.Conflict, "the video's file of %s was uploaded without tracing, and no earlier one with a mark is stored",
			day(h.changedAt))
	}
	return h, fault.New(op, fault.Conflict, "the video's file was uploaded without tracing, so its copies have no mark")
}

// finding is what a copy says about one file.
type finding struct {
	Verdict
	file file
}

// isBetterThan compares with the finding for a newer file. A trim is made from variant A, so a copy of the newer file
// shows that mark too. Only far more bits prove that the copy is of the older one.
func (f finding) isBetterThan(newer finding) bool {
	const byChance = 2 // bits
	if len(f.Matches) > 0 {
		return true
	}
	if newer.BitsShown == 0 {
		return f.BitsShown > 0
	}
	return f.BitsRead > 2*newer.BitsRead+byChance
}

// explain adds to the best finding what the changes of the video's file mean for it.
func (h history) explain(f finding) Verdict {
	v := f.Verdict
	hasThisMark := len(v.Matches) > 0 || (v.BitsShown > 0 && !v.isMostlyUnread())

	switch {
	case hasThisMark && f.file.isEarlier && f.file.replacedAt.IsZero():
		v.Notes = append(v.Notes, "The copy shows an earlier file of this video.")
	case hasThisMark && f.file.isEarlier:
		v.Notes = append(v.Notes, fmt.Sprintf("The copy shows the file that this video had until %s.", day(f.file.replacedAt)))
	case !hasThisMark && !h.changedAt.IsZero():
		v.Detail = fmt.Sprintf("the video's file was changed on %s. %s Otherwise, %s", day(h.changedAt), h.whatIsLost(), v.Detail)
	}
	return v
}

func (h history) whatIsLost() string {
	const remedy = "unless you import an archive that has that file and its keys."
	if !h.files[len(h.files)-1].isEarlier {
		return "No earlier file with a mark is stored, so no copy from before then can be traced, " + remedy
	}
	return "The copy has none of the marks of its stored files. A copy of a deleted file cannot be traced, " + remedy
}

func day(t time.Time) string { return t.UTC().Format("2 January 2006") }
