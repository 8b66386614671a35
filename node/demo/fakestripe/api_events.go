package fakestripe

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
)

type endpoint struct {
	ID, URL, Secret string
	Events          []string // none if release 0.5 saved it
}

func (e *endpoint) wants(kind string) bool {
	return len(e.Events) == 0 || slices.Contains(e.Events, kind) || slices.Contains(e.Events, "*")
}

func endpointObject(e *endpoint) object {
	return object{"id": e.ID, "object": "webhook_endpoint", "url": e.URL, "enabled_events": e.Events, "status": "enabled"}
}

func (s *Server) listEvents(_ string, form url.Values) (object, error) {
	since, _ := strconv.ParseInt(form.Get("created[gte]"), 10, 64)
	return page(s.Events, form, func(e Event) object {
		isWanted := !form.Has("types[]") || slices.Contains(form["types[]"], e.Type)
		if e.Created.Unix() < since || !isWanted {
			return nil
		}

		var body struct{ Data json.RawMessage }
		_ = json.Unmarshal(e.Body, &body) // emit wrote it
		return s.eventObject(e, body.Data)
	})
}

func (s *Server) eventObject(e Event, data any) object {
	return object{"id": e.ID, "object": "event", "type": e.Type, "created": e.Created.Unix(), "livemode": s.cfg.Live, "data": data}
}

func (s *Server) listEndpoints(_ string, form url.Values) (object, error) {
	return page(s.Endpoints, form, endpointObject)
}

func (s *Server) createEndpoint(_ string, form url.Values) (object, error) {
	if !form.Has("url") || !form.Has("enabled_events[]") {
		return nil, invalid("parameter_missing", "An endpoint needs url and enabled_events.")
	}
	e := &endpoint{ID: newID("we"), Secret: newID("whsec")}
	out, err := s.editEndpoint(e, form)
	if err != nil {
		return nil, err
	}

	s.Endpoints = append(s.Endpoints, e)
	out["secret"] = e.Secret // no other answer has it
	return out, nil
}

func (s *Server) updateEndpoint(id string, form url.Values) (object, error) {
	e := find(s.Endpoints, func(e *endpoint) bool { return e.ID == id })
	if e == nil {
		return nil, missing("webhook endpoint")
	}
	return s.editEndpoint(e, form)
}

// editEndpoint differs from Stripe, which takes only public addresses.
func (s *Server) editEndpoint(e *endpoint, form url.Values) (object, error) {
	if form.Has("url") {
		to, err := url.Parse(form.Get("url"))
		if err != nil || !(isLoopback(to.Hostname()) || slices.Contains(s.cfg.Hosts, to.Hostname())) {
			return nil, invalid("", "The stand-in sends webhooks only to this machine.")
		}
		e.URL = to.String()
	}
	if form.Has("enabled_events[]") {
		e.Events = form["enabled_events[]"]
	}
	return endpointObject(e), nil
}

func (s *Server) deleteEndpoint(id string, _ url.Values) (object, error) {
	i := slices.IndexFunc(s.Endpoints, func(e *endpoint) bool { return e.ID == id })
	if i < 0 {
		return nil, missing("webhook endpoint")
	}
	s.Endpoints = slices.Delete(s.Endpoints, i, i+1)
	return object{"id": id, "object": "webhook_endpoint", "deleted": true}, nil
}
