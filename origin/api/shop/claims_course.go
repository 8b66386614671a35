package shop

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxClaimVideos is how many videos the page of a claimed link shows. The home page has the rest.
const maxClaimVideos = 100

// Course is what a pass opens.
type Course struct {
	Videos  []CourseVideo
	Offer   model.Offer // the plans that sell the pass again
	HomeURL string      // of the viewer's library; empty if there is none
}

// CourseVideo is a video on the page of a claim link.
type CourseVideo struct {
	ID     model.VideoID `json:"-"`
	Title  string        `json:"title"`
	URL    string        `json:"url"`
	Course string        `json:"course,omitempty"` // the title of its series, if the video names that
}

// standingBody is what has become of a claimed pass, and where its holder goes next.
type standingBody struct {
	EndsAt     time.Time `json:"ends_at,omitzero"`
	Ended      bool      `json:"ended,omitempty"`
	Gone       bool      `json:"gone,omitempty"` // its holder has passed it on
	HomeURL    string    `json:"home_url,omitempty"`
	OfferURL   string    `json:"offer_url,omitempty"`
	OfferWords string    `json:"offer_words,omitempty"`
	OnSale     bool      `json:"on_sale,omitempty"` // a sale is offered with its videos

	Plans []model.OfferPlan `json:"plans,omitempty"` // that sell the pass again, by card or at another shop
}

// addCourse adds to a claimed link how long its pass is valid, and what it opens now. first may be empty.
func (s *Handlers) addCourse(ctx context.Context, out *claimBody, standing passes.Standing, first model.VideoID) error {
	if standing.Gone {
		out.Gone = true
		return nil
	}
	out.EndsAt, out.Ended = standing.EndsAt, standing.Ended()
	course, err := s.Cluster.Course(ctx, out.pass, out.Ended)
	if err != nil {
		return err
	}
	out.HomeURL = course.HomeURL
	if !out.EndsAt.IsZero() {
		out.OfferURL, out.OfferWords, out.OnSale = course.Offer.URL, course.Offer.Words, len(course.Offer.Sales) > 0
		out.Plans = slices.DeleteFunc(course.Offer.Plans, func(p model.OfferPlan) bool { return p.URL == "" })
	}
	if i := slices.IndexFunc(course.Videos, func(v CourseVideo) bool { return v.ID == first }); i >= 0 {
		out.Videos = append(out.Videos, course.Videos[i])
		course.Videos = slices.Delete(course.Videos, i, i+1)
	}
	out.Videos = append(out.Videos, course.Videos[:min(len(course.Videos), maxClaimVideos-len(out.Videos))]...)
	return nil
}
