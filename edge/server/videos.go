package server

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
)

// videoFacts is what anybody may know about a published video.
type videoFacts struct {
	ID    model.VideoID `json:"id"`
	Title string        `json:"title"`
	model.PublicDetails
	TrailerIsOpening bool             `json:"trailer_is_opening,omitempty"`
	InSeries         bool             `json:"in_series,omitempty"`
	Duration         float64          `json:"duration_seconds"`
	Ready            float64          `json:"ready_seconds,omitempty"` // set while the rest is being prepared
	Live             bool             `json:"live,omitempty"`          // a show that is running or upcoming
	Rehearsal        bool             `json:"rehearsal,omitempty"`     // the preview of a show before its start
	Traced           bool             `json:"traced,omitempty"`        // each wallet gets a marked copy
	Poster           string           `json:"poster,omitempty"`
	Blurred          bool             `json:"blurred,omitempty"` // the poster is
	Renditions       []renditionFacts `json:"renditions"`
	Captions         []captionFacts   `json:"captions,omitempty"`
	Sprites          *spriteFacts     `json:"sprites,omitempty"` // preview pictures
	Gate             gateFacts        `json:"gate"`
	Offer            *offerFacts      `json:"offer,omitempty"`
	ForWallets       bool             `json:"for_wallets,omitempty"`
	Passkeys         string           `json:"passkey_domain,omitempty"`
	RecoveryURL      string           `json:"recovery_url,omitempty"`
	AccountPage      string           `json:"account_page,omitempty"`
	SiteMoved        bool             `json:"site_moved,omitempty"`
}

type renditionFacts struct {
	Name      string              `json:"name"`
	Kind      model.RenditionKind `json:"kind"`
	Width     int                 `json:"width,omitempty"`
	Height    int                 `json:"height,omitempty"`
	Codecs    string              `json:"codecs"`
	Language  string              `json:"language,omitempty"`
	Bandwidth int                 `json:"bandwidth"`
}

type captionFacts struct {
	Language string `json:"language,omitempty"`
	Title    string `json:"title,omitempty"`
	Forced   bool   `json:"forced,omitempty"`
	Sounds   bool   `json:"sounds,omitempty"`
	Playlist string `json:"playlist"` // relative to the folder of a session's hls
}

type spriteFacts struct {
	Width    int    `json:"width"`
	Height   int    `json:"height"`
	Playlist string `json:"playlist"`
}

// factsOf returns the facts that published and announced videos share.
func (s *Server) factsOf(ctx context.Context, v *model.PublicVideo) videoFacts {
	out := videoFacts{
		ID: v.ID, Title: v.Title, PublicDetails: v.PublicDetails, InSeries: v.Series != "", Renditions: []renditionFacts{},
		Live: v.Manifest.Live || v.Upcoming != nil && v.Upcoming.Live, Passkeys: v.PasskeyDomain,
		RecoveryURL: v.RecoveryPage, AccountPage: v.AccountPage, SiteMoved: v.SiteMoved, Traced: v.Manifest.Traced,
		Rehearsal: v.Manifest.Video.IsRehearsal(), TrailerIsOpening: v.TrailerIsOpening, ForWallets: v.ForWallets,
	}
	if out.Trailer == "" {
		out.Trailer = s.trailerOfSeries(ctx, v)
	}
	return out
}

// video sends a video's public facts.
func (s *Server) video(w http.ResponseWriter, r *http.Request) error {
	v, err := s.publicVideo(r.Context(), model.VideoID(r.PathValue("video")))
	if err != nil {
		return err
	}
	if v.Upcoming != nil {
		return s.sendAnnouncement(w, r, v)
	}
	access, offer, err := s.accessFacts(r, v)
	if err != nil {
		return err
	}
	out := s.factsOf(r.Context(), v)
	out.Duration, out.Gate, out.Offer = v.Manifest.Duration.Seconds(), access, offer
	if v.Manifest.Whole > 0 {
		out.Duration, out.Ready = v.Manifest.Whole.Seconds(), v.Manifest.Duration.Seconds()
	}
	if v.Poster != nil {
		out.Poster, out.Blurred = posterPath(v.ID), v.Blurred
	}
	for _, rc := range v.Manifest.Renditions {
		out.Renditions = append(out.Renditions, renditionFacts{Name: rc.Name, Kind: rc.Kind, Width: rc.Width, Height: rc.Height,
			Codecs: rc.Codecs, Language: rc.Language, Bandwidth: rc.Bandwidth})
	}
	for _, c := range v.Manifest.Captions {
		out.Captions = append(out.Captions, captionFacts{Language: c.Language, Title: c.Title, Forced: c.Forced, Sounds: c.Sounds, Playlist: c.Folder + "/index.m3u8"})
	}
	if p := v.Manifest.Sprites; p != nil {
		out.Sprites = &spriteFacts{Width: p.Width, Height: p.Height, Playlist: v.Manifest.Named("sprites") + "/index.m3u8"}
	}
	return s.shared.send(w, r, out, v.Gate)
}
