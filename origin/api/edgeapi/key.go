package edgeapi

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxKeys is the limit of keys in one request.
const maxKeys = 256

// keyProof is the body of POST /keys/{video}/{window}: the session that needs the key, and the proof of its
// right to it.
type keyProof struct {
	Session model.SessionID `json:"session"`
	Wallet  model.Wallet    `json:"wallet"`
	// File is the number of the file that the edge serves to the session; older edges do not send it.
	File int `json:"file_number,omitempty"`
	// Login is what the wallet signed in with. Proof, signed by a watcher, says that the gate lets it in.
	Login []byte         `json:"login,omitempty"`
	Proof *model.Receipt `json:"proof,omitempty"`
	// Receipt is the edge's own record of its decision. It counts only while Config.TrustsEdges says so.
	Receipt model.Receipt `json:"receipt"`
}

// keyRequest is one of the keys that POST /keys asks for.
type keyRequest struct {
	keyProof
	Video   model.VideoID `json:"video"`
	Window  int           `json:"window"`
	Request string        `json:"request_id"` // of the viewer's request, for the audit line
}

// keyAnswer is a key, or the reason why it was refused.
type keyAnswer struct {
	Key     []byte         `json:"key,omitempty"`
	Problem *fault.Problem `json:"problem,omitempty"`
}

// key answers POST /keys/{video}/{window} with the 16 bytes of a content key. Its audit line is on disk before
// the key leaves.
func (s *Server) key(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	window, err := strconv.Atoi(r.PathValue("window"))
	if err != nil {
		return noWindow()
	}
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	req := keyRequest{Video: id, Window: window, Request: obs.RequestID(r.Context())}
	if err := textfile.DecodeNewer(raw, &req.keyProof); err != nil {
		return err
	}
	node := s.cfg.Name(r.TLS)
	key, err := s.release(r.Context(), req, node, s.readFiles)
	if err != nil {
		return err
	}
	if err := s.Audit.Append(r.Context(), auditLine(req, node)); err != nil {
		return fault.Wrap("origin/api/edgeapi.key", err)
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Length", strconv.Itoa(len(key)))
	_, _ = w.Write(key[:]) // fails only if the edge has left
	return nil
}

// keys answers POST /keys, with which an edge requests the keys of many viewers at once. Each key
// is checked separately. All audit lines are written with one sync, before any key leaves.
func (s *Server) keys(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/edgeapi.keys"
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var in struct {
		Keys []keyRequest `json:"keys"`
	}
	if err := textfile.DecodeNewer(raw, &in); err != nil {
		return err
	}
	if len(in.Keys) == 0 || len(in.Keys) > maxKeys {
		return fault.At(op, fault.Invalid, "/keys", "%d keys, want 1 to %d", len(in.Keys), maxKeys)
	}
	node := s.cfg.Name(r.TLS)
	out := struct {
		Keys []keyAnswer `json:"keys"`
	}{make([]keyAnswer, len(in.Keys))}
	var lines []catalog.Line
	read := s.readFilesOnce()
	for i, req := range in.Keys {
		req.Request = obs.TakeRequestID(req.Request)
		key, err := s.release(r.Context(), req, node, read)
		if err != nil {
			problem := fault.ProblemOf(err)
			out.Keys[i].Problem = &problem
			continue
		}
		out.Keys[i].Key = key[:]
		lines = append(lines, auditLine(req, node))
	}
	if len(lines) > 0 {
		if err := s.Audit.Append(r.Context(), lines...); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

// release checks the right to a key and reads the key. It counts every outcome and logs refusals.
func (s *Server) release(ctx context.Context, req keyRequest, node model.NodeName, read fileReader) (key [16]byte, err error) {
	video := req.Video
	if video.IsPreview() {
		if video, err = s.checkPreview(req, time.Now()); err == nil {
			err = s.checkPreviewWindow(ctx, req)
		}
	} else {
		err = s.check(ctx, req, node, read)
	}
	if err == nil {
		key, err = s.Keys.Key(ctx, video, req.Window)
	}
	s.Metrics.keyRequest(err)
	if err != nil {
		// Refusals are not in the audit log: a faulty edge that repeats a bad request must not fill the disk.
		s.cfg.Log.Warn("content key refused", zap.String("video", string(req.Video)), zap.String("peer", string(node)),
			zap.String("request", req.Request), zap.Error(err))
	}
	return key, err
}

// auditLine records who got a key, and at which block the right to it was read.
func auditLine(req keyRequest, node model.NodeName) catalog.Line {
	rec := req.Receipt
	if req.Proof != nil {
		rec = *req.Proof
	}
	detail, _ := json.Marshal(map[string]any{ // plain values always marshal
		"window": req.Window, "chain_id": rec.ChainID, "block_number": rec.BlockNumber, "block_hash": rec.BlockHash,
	})
	return catalog.Line{
		Actor: "node/" + string(node), Action: "key.release", Video: req.Video, Session: req.Session, Wallet: req.Wallet.String(),
		Outcome: "done", Request: req.Request, Detail: detail,
	}
}
