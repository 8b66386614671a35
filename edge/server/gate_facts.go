package server

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/locale"
)

// namesTimeout bounds how long a request waits for names and sales, if it asks to.
const namesTimeout = 2 * time.Second

// gateSummary says who may watch.
type gateSummary struct {
	Words   string         `json:"words"`   // with addresses
	Summary string         `json:"summary"` // with names, in English
	Needs   gateinfo.Needs `json:"needs"`
	// Pending is true if names or sales are missing that the edge is reading.
	Pending bool `json:"pending,omitempty"`
}

// gateFacts is what anybody may know about the gate of a video.
type gateFacts struct {
	gateSummary
	Rule      json.RawMessage `json:"rule"` // nil: sharedAnswers fills it in
	Contracts []string        `json:"contracts"`
}

// gateInList is the gate of a video in a list.
type gateInList struct {
	Public bool `json:"public"`
	gateSummary
}

func (s *Server) summaryOf(g model.Gate) gateSummary {
	needs, pending := s.GateInfo.Needs(g)
	return gateSummary{Words: s.Words(g), Summary: gateinfo.English.Sentence(needs), Needs: needs, Pending: pending}
}

func (s *Server) listedGate(g model.Gate) gateInList {
	return gateInList{Public: g.Public, gateSummary: s.summaryOf(g)}
}

// accessFacts returns the gate of a video, and its offer, which is nil if there is none.
func (s *Server) accessFacts(r *http.Request, v *model.PublicVideo) (gateFacts, *offerFacts, error) {
	const op = "edge/server.accessFacts"
	g, err := s.Gate(v.Gate)
	if err != nil {
		return gateFacts{}, nil, fault.As(op, fault.Internal, err)
	}
	out := gateFacts{gateSummary: s.summaryOf(g), Contracts: []string{}}
	offer := s.offerOf(g, v)
	if (out.Pending || offer.isBeingRead()) && wantsNames(r) {
		s.awaitNames(r)
		out.gateSummary = s.summaryOf(g)
		offer = s.offerOf(g, v)
	}
	out.Pending = out.Pending || offer.isBeingRead()
	for _, c := range g.Rule.Contracts() {
		out.Contracts = append(out.Contracts, evm.Checksum(c.Contract))
	}
	return out, offer, nil
}

// wantsNames reports whether a request has ?wait=names. Pages send that after an answer with "pending", when they are
// already on the screen.
func wantsNames(r *http.Request) bool { return r.URL.Query().Get("wait") == "names" }

// awaitNames waits for the names and sales that are being read.
func (s *Server) awaitNames(r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), namesTimeout)
	defer cancel()
	s.GateInfo.Wait(ctx)
}

func languageOf(r *http.Request) gateinfo.Language {
	return gateinfo.LanguageOf(r.Header.Get("Accept-Language"))
}

func localeOf(r *http.Request) locale.Language { return locale.Language(languageOf(r)) }

// audienceOf says who may watch, for link previews, in the reader's language. It is empty for a public video. Programs
// keep a preview for days, so they wait for missing names. Browsers do not: the page's script gets them.
func (s *Server) audienceOf(r *http.Request, raw json.RawMessage) string {
	g, err := s.Gate(raw)
	if err != nil || g.Public {
		return ""
	}
	needs, pending := s.GateInfo.Needs(g)
	if pending && r.Header.Get("Sec-Fetch-Dest") != "document" {
		s.awaitNames(r)
		needs, _ = s.GateInfo.Needs(g)
	}
	return languageOf(r).Sentence(needs)
}
