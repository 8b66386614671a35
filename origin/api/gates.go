package api

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// getGate answers GET /v1/videos/{video}/gate with the gate as the creator set it.
func (s *Server) getGate(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	gate := s.gateAsSet(r.Context(), v)
	if len(gate) == 0 {
		return fault.New("origin/api.getGate", fault.NotFound, "the video has no gate: PUT one")
	}
	return rest.Send(w, http.StatusOK, gate)
}

// putGate answers PUT /v1/videos/{video}/gate; the body is the gate.
func (s *Server) putGate(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	gate, warnings, err := s.readGate(r.Context(), raw)
	if err != nil {
		return err
	}

	before, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	gate = s.shop.WithSeats(gate, before.Gate)
	v, err := s.Videos.SetGate(r.Context(), id, gate)
	if err != nil {
		return err
	}

	rest.SetETag(w, etag.OfVideo(v))
	warnings = append(warnings, s.shop.GateWarnings(r.Context(), before, gate)...)
	if v.NextGate != nil {
		warnings = append(warnings, rest.Warning{Detail: "the gate admits more viewers only once the video's new file is ready"})
	}
	if len(warnings) == 0 {
		return rest.Send(w, http.StatusOK, gate)
	}
	out := map[string]any{}
	var set map[string]json.RawMessage
	if err := json.Unmarshal(gate, &set); err != nil {
		return fault.Wrap("origin/api.putGate", err)
	}
	for name, value := range set {
		out[name] = value
	}
	out["warnings"] = warnings // gates have no field of this name
	return rest.Send(w, http.StatusOK, out)
}

// readGate returns a gate in the form in which it is stored. It rejects malformed gates and gates
// in which a watcher finds a fault. If no watcher can reach a chain, it accepts the gate with a
// warning, so that creators can work during an outage of a chain.
func (s *Server) readGate(ctx context.Context, raw json.RawMessage) (json.RawMessage, []rest.Warning, error) {
	const op = "origin/api.readGate"
	gate, err := s.parseGate(ctx, raw)
	if err != nil {
		return nil, nil, err
	}
	faults, err := s.shop.CheckOnceDeployed(ctx, gate, s.Cluster.CheckGate)
	if err != nil {
		return gate, []rest.Warning{{Detail: "the contracts were not checked because no watcher could read them (" + fault.Public(err) +
			"): test the gate with a wallet that should pass: POST /v1/gates:explain"}}, nil
	}
	if len(faults) > 0 {
		return nil, nil, fault.At(op, fault.Invalid, faults[0].At, "%s", faults[0].Detail)
	}
	return gate, nil, nil
}

// readGateField is readGate for the member gate of a request body.
func (s *Server) readGateField(ctx context.Context, raw json.RawMessage) (json.RawMessage, []rest.Warning, error) {
	gate, warnings, err := s.readGate(ctx, raw)
	for i := range warnings {
		warnings[i].Field = "/gate" + warnings[i].Field
	}
	return gate, warnings, rest.Below("/gate", err)
}

// gateIn checks and returns the gate in a request body, or returns the gate of the video that the
// body names.
func (s *Server) gateIn(r *http.Request, gate json.RawMessage, video model.VideoID) (json.RawMessage, error) {
	if (gate == nil) == (video == "") {
		return nil, fault.At("origin/api.gateIn", fault.Invalid, "/gate", "give either a gate or a video")
	}
	if gate != nil {
		read, err := s.parseGate(r.Context(), gate)
		return read, rest.Below("/gate", err)
	}
	return s.gateOf(r, video)
}

// gateOf returns the gate of a video, Conflict if it has none.
func (s *Server) gateOf(r *http.Request, id model.VideoID) (json.RawMessage, error) {
	if account.CallerOf(r.Context()).Test {
		if err := s.checkTestVideo(r.Context(), id); err != nil {
			return nil, rest.Below("/video", err)
		}
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return nil, rest.Below("/video", err)
	}
	if len(v.Gate) == 0 {
		return nil, fault.At("origin/api.gateOf", fault.Conflict, "/video", "the video has no gate")
	}
	return v.Gate, nil
}
