package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/catalog/trailer"
	"github.com/streamgate/streamgate/origin/ingest/excerpt"
	"github.com/streamgate/streamgate/origin/rest"
)

// Excerpts trims videos and makes clips; *excerpt.Service implements it.
type Excerpts interface {
	Check(ctx context.Context, v model.Video, r excerpt.Range) (model.Excerpt, error)
	Trim(ctx context.Context, v model.Video, r excerpt.Range, old excerpt.OldFile) (model.Video, error)
	Clip(ctx context.Context, v model.Video, e model.Excerpt, draft model.Video) (model.Video, error)
}

// Trailers checks and sets trailers; *trailer.Service implements it.
type Trailers interface {
	Check(ctx context.Context, id model.VideoID, creator string, of model.VideoID, in model.SeriesID) error
	Use(ctx context.Context, film model.Video, opening model.VideoID) error
}

// readForVideo reads the body of a request about a video's file, and returns the video in its path. With If-Match, the
// sender must have seen that file, and the other parts that are named.
func (s *Server) readForVideo(w http.ResponseWriter, r *http.Request, in any, parts ...string) (model.Video, error) {
	id, err := rest.VideoID(r)
	if err == nil {
		err = rest.ReadJSON(w, r, in)
	}
	if err != nil {
		return model.Video{}, err
	}

	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return v, err
	}
	return v, etag.From(r.Context()).Require(etag.OfVideo(v), append([]string{etag.File}, parts...)...)
}

// trim answers POST /v1/videos/{video}:trim {from_seconds?, to_seconds?, drop_previous?, keep_previous?} with the record
// that prepares the new file.
func (s *Server) trim(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		excerpt.Range
		excerpt.OldFile
	}
	v, err := s.readForVideo(w, r, &in)
	if err != nil {
		return err
	}
	next, err := s.Excerpts.Trim(r.Context(), v, in.Range, in.OldFile)
	if err != nil {
		return err
	}
	return sendExcerpt(w, r, next)
}

// clip answers POST /v1/videos/{video}:clip {from_seconds?, to_seconds?, title?, series?} with a new draft.
func (s *Server) clip(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		excerpt.Range
		Title  string         `json:"title"`
		Series model.SeriesID `json:"series"`
	}
	v, err := s.readForVideo(w, r, &in)
	if err != nil {
		return err
	}
	if in.Title != "" {
		if err := title.Check("/title", in.Title); err != nil {
			return err
		}
	}
	e, err := s.Excerpts.Check(r.Context(), v, in.Range)
	if err != nil {
		return err
	}

	draft := model.Video{Title: cmp.Or(in.Title, titleWith(v.Title, " (clip)")), Gate: v.Gate, Offer: v.Offer}
	if err := s.placeInSeries(r.Context(), &draft, in.Series); err != nil {
		return err
	}

	create := s.Excerpts.Clip
	if in.Series != "" && e.IsAllOf(v.Manifest) {
		draft.Title = cmp.Or(in.Title, v.Title)
		create = s.copyVideo
	}
	made, err := create(r.Context(), v, e, draft)
	if err != nil {
		return err
	}
	return sendExcerpt(w, r, made)
}

// placeInSeries puts the draft of a clip at the end of a series, which then sells it. Empty stands for none.
func (s *Server) placeInSeries(ctx context.Context, draft *model.Video, id model.SeriesID) error {
	if id == "" {
		return nil
	}
	series, err := s.Series.GetSeries(ctx, id)
	if err != nil {
		return rest.Below("/series", err)
	}

	draft.Series, draft.JoinedAt = id, time.Now().UTC()
	draft.Offer = nil
	if len(series.Gate) > 0 {
		draft.Gate = series.Gate
	}
	return nil
}

// copyVideo is Excerpts.Clip for all of a video, which also keeps its description and its poster.
func (s *Server) copyVideo(ctx context.Context, v model.Video, e model.Excerpt, draft model.Video) (model.Video, error) {
	draft.Description = v.Description
	if v.Poster == nil {
		return s.Excerpts.Clip(ctx, v, e, draft)
	}

	picture, err := s.Posters.Poster(ctx, v.ID)
	if err != nil {
		return draft, err
	}
	made, err := s.Excerpts.Clip(ctx, v, e, draft)
	if err != nil {
		return made, err
	}

	var at *float64
	if v.PosterFrame != nil {
		at = &v.PosterFrame.Seconds
	}
	// The poster is stored again, because a blob is deleted with its video.
	if err := s.Posters.ChoosePicture(ctx, made.ID, picture, at); err != nil {
		notDeleted := s.Videos.Delete(context.WithoutCancel(ctx), made.ID) // or a retry would leave two copies
		return made, errors.Join(err, notDeleted)
	}
	return made, nil
}

// makeTrailer answers POST /v1/videos/{video}:makeTrailer {to_seconds} with the new trailer.
func (s *Server) makeTrailer(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.makeTrailer"
	var in struct {
		To *float64 `json:"to_seconds"`
	}
	film, err := s.readForVideo(w, r, &in, "trailer")
	switch {
	case err != nil:
		return err
	case in.To == nil:
		return fault.At(op, fault.Invalid, "/to_seconds", "want the length of the trailer")
	case film.TrailerOf != "":
		return fault.New(op, fault.Conflict, "the video is a trailer itself")
	}
	e, err := s.Excerpts.Check(r.Context(), film, excerpt.Range{To: in.To})
	if err != nil {
		return err
	}
	if e.IsAllOf(film.Manifest) {
		return fault.At(op, fault.Invalid, "/to_seconds", "that would make the whole video public: choose a shorter trailer")
	}
	made, err := s.Excerpts.Clip(r.Context(), film, e, trailer.Draft(film, titleWith(film.Title, " (trailer)")))
	if err == nil {
		err = s.Trailers.Use(r.Context(), film, made.ID)
	}
	if err != nil {
		return err
	}
	return sendExcerpt(w, r, made)
}

// titleWith adds a suffix to a title, which is shortened to leave room for it.
func titleWith(base, suffix string) string {
	const kept = 180 // characters
	if longer := title.Short(base, kept) + suffix; title.Check("title", longer) == nil {
		return longer
	}
	return title.Untitled + suffix
}

// sendExcerpt answers with a record that waits for its excerpt, and notes the times in the audit log.
func sendExcerpt(w http.ResponseWriter, r *http.Request, v model.Video) error {
	seconds := func(at float64) string { return strconv.FormatFloat(at, 'f', 3, 64) }
	rest.NoteDetail(r, map[string]string{"from_seconds": seconds(v.Excerpt.From), "to_seconds": seconds(v.Excerpt.To), "into": string(v.ID)})
	w.Header().Set("Location", "/v1/videos/"+string(v.ID))
	return rest.Send(w, http.StatusCreated, v)
}

// checkTrailer refuses a trailer that strangers could not watch. Empty stands for none.
func (s *Server) checkTrailer(ctx context.Context, id model.VideoID, of model.Video) error {
	if id == "" || id == of.Trailer {
		return nil
	}
	return s.Trailers.Check(ctx, id, of.Creator, of.ID, of.Series)
}

// checkSeriesTrailer is checkTrailer for a series.
func (s *Server) checkSeriesTrailer(ctx context.Context, id model.VideoID, of model.Series) error {
	if id == "" || id == of.Trailer {
		return nil
	}
	return s.Trailers.Check(ctx, id, of.Creator, "", of.ID)
}

// EarlierFiles is the part of Videos about the files that a trim, a replacement or an undo has replaced.
type EarlierFiles interface {
	// EarlierFiles describes those that are still stored, newest first.
	EarlierFiles(ctx context.Context, id model.VideoID) ([]model.FileStatus, error)
	Undo(ctx context.Context, id model.VideoID, u model.Undo) (model.Video, error)
	// KeepFile keeps a file for tracing, and ReleaseFile reverses that.
	KeepFile(ctx context.Context, id model.VideoID, number int) (model.Video, error)
	ReleaseFile(ctx context.Context, id model.VideoID, number int) (model.Video, error)
	// DropPrevious ends their sessions, and deletes those that are not kept.
	DropPrevious(ctx context.Context, id model.VideoID) (model.Video, error)
}

// listEarlierFiles answers GET /v1/videos/{video}/earlier_files.
func (s *Server) listEarlierFiles(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}

	if err := s.setVideoETag(w, r, id); err != nil {
		return err
	}
	files, err := s.Videos.EarlierFiles(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]any{"files": rest.Listed(files)})
}

// undo answers POST /v1/videos/{video}:undo {file?, use_current_gate?, keep_previous?}.
func (s *Server) undo(w http.ResponseWriter, r *http.Request) error {
	var in model.Undo
	v, err := s.readForVideo(w, r, &in, "gate", etag.NextFile)
	if err != nil {
		return err
	}

	// The actor checks this too, but only after the keys have been copied.
	untimed := v
	untimed.Chapters, untimed.Captions = nil, []model.Caption{}
	if err := etag.From(r.Context()).Check(etag.OfVideo(v), etag.OfVideo(untimed)); err != nil {
		return err
	}

	if v, err = s.Videos.Undo(r.Context(), v.ID, in); err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"file": strconv.Itoa(v.Replaced.RestoredFile)})
	return rest.Send(w, http.StatusOK, v)
}

// keepFile answers POST /v1/videos/{video}:keepFile {file}.
func (s *Server) keepFile(w http.ResponseWriter, r *http.Request) error {
	return s.changeFile(w, r, s.Videos.KeepFile)
}

// releaseFile answers POST /v1/videos/{video}:releaseFile {file}.
func (s *Server) releaseFile(w http.ResponseWriter, r *http.Request) error {
	return s.changeFile(w, r, s.Videos.ReleaseFile)
}

func (s *Server) changeFile(w http.ResponseWriter, r *http.Request,
	change func(context.Context, model.VideoID, int) (model.Video, error),
) error {
	var in struct {
		File int `json:"file"`
	}
	v, err := s.readForVideo(w, r, &in)
	if err != nil {
		return err
	}
	if in.File < 1 {
		return fault.At("origin/api.changeFile", fault.Invalid, "/file", "want the number of an earlier file")
	}

	rest.NoteDetail(r, map[string]string{"file": strconv.Itoa(in.File)})
	if v, err = change(r.Context(), v.ID, in.File); err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

// dropPrevious answers POST /v1/videos/{video}:dropPrevious.
func (s *Server) dropPrevious(w http.ResponseWriter, r *http.Request) error {
	return videoAction(s.Videos.DropPrevious)(w, r)
}
