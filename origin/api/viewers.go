package api

import (
	"errors"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/site"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// viewerLink is a link between a site's user and a wallet, in answers.
type viewerLink struct {
	ID         model.LoginID `json:"id"`
	ExternalID string        `json:"external_id"`
	Site       model.Site    `json:"site"`
	Wallet     string        `json:"wallet"`
	CreatedAt  time.Time     `json:"created_at"`
	CreatedBy  string        `json:"created_by"`
	ExpiresAt  time.Time     `json:"expires_at"`
}

func presentLink(l siteviewer.Link) viewerLink {
	return viewerLink{l.ID, l.Account, l.Site, evm.Checksum(l.Wallet), l.CreatedAt, l.By, l.ExpiresAt}
}

// viewerSite returns the site for whose viewers a request is: that of the key, or the one that the request names.
func viewerSite(r *http.Request, field, given string) (model.Site, error) {
	const op = "origin/api.viewerSite"
	own := account.CallerOf(r.Context()).Site
	if given == "" && own != "" {
		return own, nil
	}
	if given == "" {
		return "", fault.At(op, fault.Invalid, field, "missing: name the site, such as https://club.example, or use a key that was made for it")
	}
	s, err := site.Parse(given)
	if err != nil {
		return "", fault.At(op, fault.Invalid, field, "%s", fault.Detail(err))
	}
	if own != "" && s != own {
		return "", fault.At(op, fault.Forbidden, field, "this key acts for the viewers of %s, not of %s", own, s)
	}
	return s, nil
}

// prepareViewerLink answers POST /v1/viewer_links:prepare {external_id, address, chain_id, contract_account?,
// expires_in?, site?} with the message to sign. It stores nothing.
func (s *Server) prepareViewerLink(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		ExternalID      string        `json:"external_id"`
		Address         string        `json:"address"`
		ChainID         model.ChainID `json:"chain_id"`
		ContractAccount bool          `json:"contract_account"`
		ExpiresIn       string        `json:"expires_in"`
		Site            string        `json:"site"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	at, err := viewerSite(r, "/site", in.Site)
	if err != nil {
		return err
	}
	if err := site.CheckAccount(in.ExternalID); err != nil {
		return err
	}
	wallet, err := evm.ParseAddress(in.Address)
	if err != nil {
		return rest.Below("/address", err)
	}
	life, err := lifetime(in.ExpiresIn)
	if err != nil {
		return err
	}
	until, err := siteviewer.Until(time.Now(), life)
	if err != nil {
		return err
	}
	c, err := s.Viewers.Messages.Issue(siteviewer.LinkRequest{Site: at, Account: in.ExternalID, Wallet: wallet, Chain: in.ChainID, ContractAccount: in.ContractAccount, Until: until})
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, c)
}

// linkViewer answers POST /v1/viewer_links {external_id, message, signature, claim?, site?}.
func (s *Server) linkViewer(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		ExternalID string `json:"external_id"`
		Message    string `json:"message"`
		Signature  string `json:"signature"`
		Claim      string `json:"claim"`
		Site       string `json:"site"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	at, err := viewerSite(r, "/site", in.Site)
	if err != nil {
		return err
	}
	l, err := s.Viewers.Add(r.Context(), at, in.ExternalID, account.CallerOf(r.Context()).Actor(), in.Message, in.Signature, in.Claim)
	if err != nil {
		return err
	}
	noteLink(r, l)
	return rest.Send(w, http.StatusCreated, presentLink(l))
}

func noteLink(r *http.Request, l siteviewer.Link) {
	rest.NoteDetail(r, map[string]string{"link": string(l.ID), "site": string(l.Site), "external_id": l.Account, "wallet": evm.Checksum(l.Wallet)})
}

// viewerLinks answers GET /v1/viewer_links?external_id=&site=.
func (s *Server) viewerLinks(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r, "external_id", "site")
	if err != nil {
		return err
	}
	query := r.URL.Query()
	q := siteviewer.Query{Account: query.Get("external_id"), Size: size, After: token}
	if own := account.CallerOf(r.Context()).Site; own != "" || query.Has("site") || q.Account != "" {
		if q.Site, err = viewerSite(r, "site", query.Get("site")); err != nil {
			return err
		}
	}
	page, err := s.Viewers.List(q)
	if err != nil {
		return err
	}
	out := make([]viewerLink, len(page.Links))
	for i, l := range page.Links {
		out[i] = presentLink(l)
	}
	return rest.SendList(w, "links", out, page.Next)
}

// endViewerLink answers DELETE /v1/viewer_links/{link}. Sessions that rest on the link end on every edge.
func (s *Server) endViewerLink(w http.ResponseWriter, r *http.Request) error {
	own := account.CallerOf(r.Context()).Site
	l, err := s.Viewers.End(r.Context(), model.LoginID(r.PathValue("link")), func(l siteviewer.Link) bool { return own == "" || l.Site == own })
	if err != nil {
		return err
	}
	noteLink(r, l)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// openViewerSession answers POST /v1/viewer_sessions {external_id, video, viewer_address?, expires_in?, site?}. Only sessions
// are in the audit log: refusals are events, and players ask again until a pass arrives.
func (s *Server) openViewerSession(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		ExternalID    string        `json:"external_id"`
		Video         model.VideoID `json:"video"`
		ViewerAddress string        `json:"viewer_address"`
		ExpiresIn     string        `json:"expires_in"`
		Site          string        `json:"site"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	at, err := viewerSite(r, "/site", in.Site)
	if err != nil {
		return err
	}
	visit := siteviewer.SessionRequest{Site: at, Account: in.ExternalID, Video: in.Video, By: account.CallerOf(r.Context())}
	if visit.Life, err = lifetime(in.ExpiresIn); err != nil {
		return err
	}
	if visit.Client, err = clientAddress(in.ViewerAddress); err != nil {
		return err
	}
	opened, err := s.Viewers.Open(r.Context(), visit)
	if refusal, ok := errors.AsType[*siteviewer.Refusal](err); ok {
		p := *refusal
		p.Request = obs.RequestID(r.Context())
		fault.WriteProblemWith(w, p.Status, p)
		return nil
	}
	if err == nil {
		err = s.confirm(r.Context(), account.ViewersWrite)
	}
	if err != nil {
		return err
	}
	return s.audited("viewerSession.open", func(w http.ResponseWriter, r *http.Request) error {
		noteVideo(r, in.Video)
		detail := map[string]string{"site": string(at), "external_id": in.ExternalID, "session": string(opened.Session)}
		if !opened.Wallet.IsZero() { // public videos need no wallet
			detail["wallet"] = evm.Checksum(opened.Wallet)
		}
		rest.NoteDetail(r, detail)
		return rest.Send(w, http.StatusCreated, opened)
	})(w, r)
}

// clientAddress reads a viewer's address as servers have it: with or without a port, or empty.
func clientAddress(text string) (netip.Addr, error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return netip.Addr{}, nil
	}
	if at, err := netip.ParseAddrPort(text); err == nil {
		return at.Addr().Unmap(), nil
	}
	a, err := netip.ParseAddr(text)
	if err != nil {
		return a, fault.At("origin/api.clientAddress", fault.Invalid, "/viewer_address", "%.80q is not an IP address", text)
	}
	return a.Unmap(), nil
}
