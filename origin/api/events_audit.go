package api

import (
	"context"
	"encoding/json"
	"net/http"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/rest"
)

// Auditor writes and reads the audit log; *catalog.Catalog implements it.
type Auditor interface {
	// Append writes all lines or none of them.
	Append(ctx context.Context, lines ...catalog.Line) error
	Lines(ctx context.Context, q catalog.LineQuery) (catalog.LinePage, error)
	// EraseWallet removes a wallet from the log and the catalog's other records, and returns the number of lines
	// that it changed. It continues where resume says and updates it, so that a call that ran out of time can be repeated.
	EraseWallet(ctx context.Context, w model.Wallet, resume *catalog.Erasure) (int, error)
}

// audit answers GET /v1/audit?video=&action=&wallet=, newest first. Only callers with sessions:read see who watched.
func (s *Server) audit(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.audit"
	size, token, err := rest.PageQuery(r, "video", "action", "wallet")
	if err != nil {
		return err
	}
	in, who := r.URL.Query(), account.CallerOf(r.Context())
	q := catalog.LineQuery{PageSize: size, PageToken: token, Video: model.VideoID(in.Get("video")), Action: in.Get("action")}
	if text := in.Get("wallet"); text != "" {
		if !who.May(account.SessionsRead) {
			return fault.At(op, fault.Forbidden, "wallet", "%s may not filter by wallet: it needs the scope %s", who, account.SessionsRead)
		}
		if q.Wallet, err = anyCaseWallet(text); err != nil {
			return err
		}
	}
	page, err := s.Audit.Lines(r.Context(), q)
	if err != nil {
		return err
	}
	if !who.May(account.SessionsRead) {
		for i, l := range page.Lines {
			page.Lines[i] = l.WithoutViewer()
		}
	}
	return rest.SendList(w, "lines", page.Lines, page.Next)
}

// audited writes an audit line for a request, whether it succeeds or not.
func (s *Server) audited(action string, h rest.Handler) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		n := &notes{}
		rec := &rest.Recorder{ResponseWriter: w}
		n.write = func(outcome string) error {
			line := n.line(r, rec.Header())
			line.Action, line.Outcome = action, outcome
			ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), keepTime)
			defer cancel()
			err := s.Audit.Append(ctx, line)
			if err != nil {
				s.cfg.Log.Error("audit line lost", zap.String("action", action), zap.String("video", string(line.Video)),
					zap.String("request", line.Request), zap.Error(err))
			}
			n.written = err == nil
			return err
		}
		err := h(rec, r.WithContext(context.WithValue(rest.WithDetail(r.Context(), &n.detail), notesKey{}, n)))
		outcome := "done"
		switch {
		case n.written:
			return err
		case err != nil:
			outcome = fault.KindOf(err).String()
		case rec.Status() >= 400:
			outcome = http.StatusText(rec.Status())
		}
		_ = n.write(outcome) // it logs a failure, and the request has had its effect
		return err
	}
}

// auditNow writes the request's audit line before its answer, for one that must not be sent without a record.
func auditNow(r *http.Request) error {
	n, ok := r.Context().Value(notesKey{}).(*notes)
	if !ok {
		return fault.New("origin/api.auditNow", fault.Internal, "the route has no Action")
	}
	return n.write("done")
}

// maxNodeName is the maximum length of a node's name. Longer names in requests are cut in the
// audit log.
const maxNodeName = 63

type notesKey struct{}

// notes is what a handler adds to the audit line of its request.
type notes struct {
	video  model.VideoID
	detail map[string]string

	write   func(outcome string) error
	written bool
}

// line returns the audit line of a request, without action and outcome.
func (n *notes) line(r *http.Request, answer http.Header) catalog.Line {
	who := account.CallerOf(r.Context())
	line := catalog.Line{Actor: who.Actor(), Name: who.Name, Request: obs.RequestID(r.Context()),
		Video: firstOf(n.video, r.PathValue("video"), answer.Get(upload.VideoHeader))}
	if node := r.PathValue("node"); node != "" {
		line.Detail, _ = json.Marshal(map[string]string{"node": node[:min(len(node), maxNodeName)]}) // strings always encode
	}
	if n.detail != nil {
		line.Detail, _ = json.Marshal(n.detail)
	}
	return line
}

// noteVideo sets the video of the request's audit line, for requests that create one.
func noteVideo(r *http.Request, id model.VideoID) {
	if n, ok := r.Context().Value(notesKey{}).(*notes); ok {
		n.video = id
	}
}

// firstOf returns the first id that is set, cut to the length of a video id.
func firstOf(noted model.VideoID, others ...string) model.VideoID {
	if noted != "" {
		return noted
	}
	for _, o := range others {
		if o != "" {
			return model.VideoID(o[:min(len(o), rest.MaxID)])
		}
	}
	return ""
}
