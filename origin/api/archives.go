package api

import (
	"context"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

const (
	// maxArchives limits the number of exports, imports and downloads that run at the same time. Each of them
	// reads or writes as fast as the disk allows.
	maxArchives = 4
	carType     = "application/vnd.ipld.car"
)

// Archive exports videos as CAR archives and imports them; *archive.Archiver implements it.
type Archive interface {
	Recipient() string
	Export(ctx context.Context, id model.VideoID, withKeys bool, recipient string) (*store.Archive, error)
	Import(ctx context.Context, r io.Reader, creator string, asNew bool) (archive.Imported, error)
}

// exportVideo answers GET /v1/videos/{video}/archive?keys=&recipient= with a CAR.
func (s *Server) exportVideo(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	want, err := flags(r, []string{"keys"}, "recipient")
	if err != nil {
		return err
	}
	release, err := s.acquireArchiveSlot(r.Context())
	if err != nil {
		return err
	}
	defer release()
	out, err := s.Archive.Export(r.Context(), id, want["keys"], r.URL.Query().Get("recipient"))
	if err != nil {
		return err
	}
	h := w.Header()
	h.Set("Content-Type", carType+"; version=1")
	h.Set("Content-Disposition", `attachment; filename="`+string(id)+`.car"`)
	// An archive with the same root always has the same bytes, so a client can resume a download with Range and
	// If-Range.
	h.Set("ETag", `"`+out.Root+`"`)
	car := out.Reader(r.Context())
	http.ServeContent(&stallWriter{w, http.NewResponseController(w)}, r, "", time.Time{}, car)
	// After an error the response is shorter than its Content-Length, and net/http cuts the
	// connection. So clients notice that the archive is incomplete.
	return fault.Wrap("origin/api.exportVideo", car.Err())
}

// importVideo answers POST /v1/archives?new=: it imports the CAR in the body and answers with the video.
func (s *Server) importVideo(w http.ResponseWriter, r *http.Request) error {
	want, err := flags(r, []string{"new"})
	if err != nil {
		return err
	}
	release, err := s.acquireArchiveSlot(r.Context())
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(s.stop, cancel)()
	body := &stallReader{r: http.MaxBytesReader(w, r.Body, s.cfg.MaxArchiveBytes), rc: http.NewResponseController(w)}
	in, err := s.Archive.Import(ctx, body, Creator(ctx), want["new"])
	if err != nil {
		return err
	}
	noteVideo(r, in.Video.ID)
	w.Header().Set("Location", "/v1/videos/"+string(in.Video.ID))
	return rest.Send(w, http.StatusCreated, in.Brief())
}

// recipient answers GET /v1/recipient.
func (s *Server) recipient(w http.ResponseWriter, _ *http.Request) error {
	return rest.Send(w, http.StatusOK, map[string]string{"recipient": s.Archive.Recipient()})
}

// acquireArchiveSlot claims one of the maxArchives slots, or answers 429. Test keys leave half of them to the team.
func (s *Server) acquireArchiveSlot(ctx context.Context) (release func(), err error) {
	select {
	case s.archives <- struct{}{}:
		if IsTestKey(ctx) && len(s.archives) > maxArchives/2 {
			<-s.archives
			return nil, fault.New("origin/api.acquireArchiveSlot", fault.TooMany, "test keys can export only while fewer than %d exports and imports are running: try again later", maxArchives/2)
		}
		return func() { <-s.archives }, nil
	default:
		return nil, fault.New("origin/api.acquireArchiveSlot", fault.TooMany,
			"%d exports, imports and downloads are running: try again when one has finished", maxArchives)
	}
}

// flags reads the boolean parameters in names. It rejects parameters that are neither in names nor
// in others.
func flags(r *http.Request, names []string, others ...string) (map[string]bool, error) {
	out := map[string]bool{}
	known := map[string]bool{}
	for _, t := range others {
		known[t] = true
	}
	for _, n := range names {
		known[n] = true
		if s := r.URL.Query().Get(n); s != "" {
			v, err := strconv.ParseBool(s)
			if err != nil {
				return nil, fault.At("origin/api.flags", fault.Invalid, n, "want true or false")
			}
			out[n] = v
		}
	}
	for name := range r.URL.Query() {
		if !known[name] {
			return nil, fault.At("origin/api.flags", fault.Invalid, name, "unknown parameter")
		}
	}
	return out, nil
}
