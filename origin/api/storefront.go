package api

import (
	"context"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/api/shop"
	studiopages "github.com/streamgate/streamgate/origin/api/studio"
	"github.com/streamgate/streamgate/origin/rest"
)

// Shop has the brand, and the offers of series and passes; *catalog.Catalog implements it.
type Shop interface {
	Storefront() model.Storefront
	EditStorefront(ctx context.Context, edit func(*model.Storefront)) (model.Storefront, error)
	shop.Offers
}

// getSite answers GET /v1/site.
func (s *Server) getSite(w http.ResponseWriter, _ *http.Request) error {
	return s.sendSite(w, s.Shop.Storefront())
}

func (s *Server) sendSite(w http.ResponseWriter, front model.Storefront) error {
	out := struct {
		model.Storefront
		LogoURL string `json:"logo_url,omitempty"`
		HomeURL string `json:"home_url,omitempty"`
	}{Storefront: front}
	out.Logo = nil
	if logo, err := brand.NewLogo(front.Logo); err == nil {
		out.LogoURL = studiopages.LogoPath(logo)
	}
	out.HomeURL = s.Cluster.HomeURL()
	rest.SetETag(w, etag.OfSite(front))
	return rest.Send(w, http.StatusOK, out)
}

// patchSite answers PATCH /v1/site with the fields of SiteChanges.
func (s *Server) patchSite(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Name    rest.Optional[string] `json:"name"`
		Accent  rest.Optional[string] `json:"accent"`
		About   rest.Optional[string] `json:"about"`
		Contact rest.Optional[string] `json:"contact"`

		TermsURL        rest.Optional[string] `json:"terms_url"`
		PrivacyURL      rest.Optional[string] `json:"privacy_url"`
		LegalNoticeURL  rest.Optional[string] `json:"legal_notice_url"`
		TermsText       rest.Optional[string] `json:"terms_text"`
		PrivacyText     rest.Optional[string] `json:"privacy_text"`
		LegalNoticeText rest.Optional[string] `json:"legal_notice_text"`

		PurchaseEmailText rest.Optional[string] `json:"purchase_email_text"`
		LinkEmailText     rest.Optional[string] `json:"link_email_text"`

		SharpThumbnails rest.Optional[bool] `json:"sharp_thumbnails"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	detail := map[string]string{}
	addresses := map[string]rest.Optional[string]{"contact": in.Contact,
		"terms_url": in.TermsURL, "privacy_url": in.PrivacyURL, "legal_notice_url": in.LegalNoticeURL}
	for name, address := range addresses {
		if address.Given {
			detail[name] = address.Value
		}
	}
	texts := map[string]rest.Optional[string]{
		"terms_text": in.TermsText, "privacy_text": in.PrivacyText, "legal_notice_text": in.LegalNoticeText,
		"purchase_email_text": in.PurchaseEmailText, "link_email_text": in.LinkEmailText}
	for name, text := range texts {
		if text.Given {
			detail[name] = strconv.Itoa(len(text.Value)) + " bytes"
		}
	}
	if in.SharpThumbnails.Given {
		detail["sharp_thumbnails"] = strconv.FormatBool(in.SharpThumbnails.Value)
	}
	rest.NoteDetail(r, detail)

	return s.editSite(w, r, func(front *model.Storefront) {
		changes := map[*string]rest.Optional[string]{
			&front.Name: in.Name, &front.Accent: in.Accent, &front.About: in.About, &front.Contact: in.Contact,
			&front.TermsURL: in.TermsURL, &front.TermsText: in.TermsText,
			&front.PrivacyURL: in.PrivacyURL, &front.PrivacyText: in.PrivacyText,
			&front.LegalNoticeURL: in.LegalNoticeURL, &front.LegalNoticeText: in.LegalNoticeText,
			&front.PurchaseEmailText: in.PurchaseEmailText, &front.LinkEmailText: in.LinkEmailText,
		}
		for field, change := range changes {
			if change.Given {
				*field = change.Value
			}
		}
		if in.SharpThumbnails.Given {
			front.SharpThumbnails = in.SharpThumbnails.Value
		}
	})
}

// previewEmail answers GET /v1/site/emails/{email}?language=.
func (s *Server) previewEmail(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.previewEmail"
	if s.Mail == nil {
		return fault.New(op, fault.Conflict, "this origin sends no email: the operator must set origin.mail")
	}
	language := locale.Language(r.URL.Query().Get("language"))
	if language != "" && !language.IsSupported() {
		return fault.At(op, fault.Invalid, "language", "%.20q: want one of %v", language, locale.All())
	}

	preview, err := s.Mail.Preview(r.PathValue("email"), language)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, preview)
}

// putLogo answers PUT /v1/site/logo. The body is a picture.
func (s *Server) putLogo(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.putLogo"
	_, cancel := withPosterTime(w, r)
	defer cancel()
	picture, err := rest.ReadUpTo(w, r, brand.MaxLogo, "the logo is larger than %d KiB: scale it down, or choose it in the studio, which does that",
		brand.MaxLogo>>10)
	if err != nil {
		return err
	}
	if err := brand.CheckLogo(picture); err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	return s.editSite(w, r, func(front *model.Storefront) { front.Logo = picture })
}

// deleteLogo answers DELETE /v1/site/logo.
func (s *Server) deleteLogo(w http.ResponseWriter, r *http.Request) error {
	_, err := s.Shop.EditStorefront(r.Context(), func(front *model.Storefront) { front.Logo = nil })
	return rest.NoContent(w, err)
}

func (s *Server) editSite(w http.ResponseWriter, r *http.Request, edit func(*model.Storefront)) error {
	front, err := s.Shop.EditStorefront(r.Context(), edit)
	if err != nil {
		return err
	}
	return s.sendSite(w, front)
}
