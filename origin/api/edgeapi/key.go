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
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxKeys is the limit of keys in one request.
const maxKeys = 256

// keyProof is the body of POST /keys/{video}/{window}: the session that needs the key, and the proof of its
// right to it.
type keyProof struct {
	Session model.SessionID `json:"session"`
	Wallet  model.Wallet    `json:"wallet"`
	// File is the number of the file that the edge serves to the session.
	File int `json:"file_number,omitempty"`
	// Login is what the wallet signed in with. Proof, signed by a watcher, says that the gate lets it in.
	Login []byte         `json:"login,omitempty"`
	Proof *model.Receipt `json:"proof,omitempty"`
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
	found, err := s.release(r.Context(), []keyRequest{req}, node)
	if err != nil {
		return err
	}
	if found[0].Err != nil {
		return found[0].Err
	}
	key := found[0].Key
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
	for i := range in.Keys {
		in.Keys[i].Request = obs.TakeRequestID(in.Keys[i].Request)
	}
	found, err := s.release(r.Context(), in.Keys, s.cfg.Name(r.TLS))
	if err != nil {
		return err
	}
	out := struct {
		Keys []keyAnswer `json:"keys"`
	}{make([]keyAnswer, len(found))}
	for i, f := range found {
		if f.Err != nil {
			problem := fault.ProblemOf(f.Err)
			out.Keys[i].Problem = &problem
		} else {
			out.Keys[i].Key = f.Key[:]
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

// release checks the right to each key, reads those that may leave, and audits them. The number of queries depends only on
// the number of videos.
func (s *Server) release(ctx context.Context, reqs []keyRequest, node model.NodeName) ([]crypt.Result, error) {
	const op = "origin/api/edgeapi.release"
	out := make([]crypt.Result, len(reqs))
	known := s.lookUp(ctx, reqs...)
	var wanted []crypt.Window
	places := map[crypt.Window][]int{} // in reqs
	for i, req := range reqs {
		w := crypt.Window{Video: req.Video, Number: req.Window}
		if !req.Video.IsPreview() {
			out[i].Err = s.check(req, known)
		} else if w.Video, out[i].Err = s.checkPreview(req, known, time.Now()); out[i].Err == nil {
			out[i].Err = checkPreviewWindow(req, known)
		}
		if out[i].Err != nil {
			continue
		}
		if places[w] == nil {
			wanted = append(wanted, w)
		}
		places[w] = append(places[w], i)
	}
	found, err := s.Keys.Read(ctx, wanted)
	for n, w := range wanted {
		for _, i := range places[w] {
			if out[i].Err = err; err == nil {
				out[i] = found[n]
			}
		}
	}
	var lines []catalog.Line
	for i, req := range reqs {
		s.note(req, node, out[i].Err)
		if out[i].Err == nil {
			lines = append(lines, auditLine("key.release", req, node, map[string]any{"window": req.Window}))
		}
	}
	if len(lines) > 0 {
		if err := s.Audit.AppendWith(ctx, kv.High, lines...); err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	return out, nil
}

// note counts the outcome of a request for a key or a lease, and logs a refusal.
func (s *Server) note(req keyRequest, node model.NodeName, err error) {
	s.Metrics.keyRequest(err)
	if err != nil {
		// Refusals are not in the audit log: a faulty edge that repeats a bad request must not fill the disk.
		s.cfg.Log.Warn("content key refused", zap.String("video", string(req.Video)), zap.String("peer", string(node)),
			zap.String("request", req.Request), zap.Error(err))
	}
}

// auditLine records who got keys, and at which block the right to them was read. It adds to facts.
func auditLine(action string, req keyRequest, node model.NodeName, facts map[string]any) catalog.Line {
	var rec model.Receipt // a public video needs none
	if req.Proof != nil {
		rec = *req.Proof
	}
	facts["chain_id"], facts["block_number"], facts["block_hash"] = rec.ChainID, rec.BlockNumber, rec.BlockHash
	detail, _ := json.Marshal(facts) // plain values always marshal
	return catalog.Line{
		Actor: "node/" + string(node), Action: action, Video: req.Video, Session: req.Session, Wallet: req.Wallet.String(),
		Outcome: "done", Request: req.Request, Detail: detail,
	}
}
