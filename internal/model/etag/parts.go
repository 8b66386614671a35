package etag

import "github.com/streamgate/streamgate/internal/model"

// The parts of a video that a write can depend on without changing them.
const (
	// File is the file to which times refer. A trim, a replacement and an undo each give the video a new one.
	File = "file"
	// NextFile is the trim or replacement that was started last.
	NextFile = "replacement"
)

// OfVideo returns the parts of a video. All routes below the video share them.
func OfVideo(v model.Video) Parts {
	gate := v.Gate
	if v.NextGate != nil && !v.NextGate.Free { // the gate as it was set, so that its taking effect changes nothing
		gate = v.NextGate.Gate
	}

	values := map[string]any{
		File:             v.Manifest.Number(),
		NextFile:         v.Replacement,
		"title":          v.Title,
		"description":    v.Description,
		"chapters":       v.Chapters,
		"poster":         v.Poster,
		"trailer":        v.Trailer,
		"gate":           gate,
		"offer":          v.Offer,
		"sites":          v.Sites,
		"series":         v.Series,
		"free":           v.Free,
		"listed":         v.Listed,
		"publish":        v.Publish,
		"publish_at":     v.PublishAt.UTC(),
		"announce":       v.Announce,
		"av1":            v.AV1,
		"trace":          v.Trace,
		"viewer_overlay": v.ViewerOverlay,
		"external_id":    v.ExternalID,
		"metadata":       v.Metadata,
	}
	for _, track := range v.TextTracks() {
		values["captions/"+track.ID] = track
	}
	return Of("video "+string(v.ID), values)
}

// OfSeries returns the parts of a stored series. A video that joins or leaves it changes none.
func OfSeries(s model.Series) Parts {
	return Of("series "+string(s.ID), map[string]any{
		"title":       s.Title,
		"description": s.Description,
		"gate":        s.Gate,
		"visibility":  s.Visibility,
		"trailer":     s.Trailer,
		"videos":      s.Videos,
	})
}

// OfSite returns the parts of the brand.
func OfSite(s model.Storefront) Parts {
	return Of("site", map[string]any{
		"name":                s.Name,
		"accent":              s.Accent,
		"about":               s.About,
		"contact":             s.Contact,
		"logo":                s.Logo,
		"terms_url":           s.TermsURL,
		"terms_text":          s.TermsText,
		"privacy_url":         s.PrivacyURL,
		"privacy_text":        s.PrivacyText,
		"legal_notice_url":    s.LegalNoticeURL,
		"legal_notice_text":   s.LegalNoticeText,
		"purchase_email_text": s.PurchaseEmailText,
		"link_email_text":     s.LinkEmailText,
		"sharp_thumbnails":    s.SharpThumbnails,
	})
}

// OfOffer returns the parts of the stored offer of a series or a pass.
func OfOffer(owner string, o model.Offer) Parts {
	return Of("offer "+owner, map[string]any{"url": o.URL, "words": o.Words, "sales": o.Sales})
}

// OfValue returns the parts of a setting that is replaced as a whole.
func OfValue(name string, value any) Parts {
	return Of(name, map[string]any{name: value})
}
