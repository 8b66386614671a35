package model

import (
	"encoding/json"
	"time"
)

// ListedVideo is a published video whose creator lists it on the edges' home page.
type ListedVideo struct {
	ID       VideoID         `json:"id"`
	Title    string          `json:"title"`
	Duration time.Duration   `json:"duration"`
	Gate     json.RawMessage `json:"gate"`
	// Poster is the public picture, nil if there is none.
	Poster    *Blob     `json:"poster,omitempty"`
	Blurred   bool      `json:"blurred,omitempty"` // Poster is
	CreatedAt time.Time `json:"created_at"`
	Audience
	// Series is nil if the video names none.
	Series *SeriesPlace `json:"series,omitempty"`
}

// MaxListed is how many videos an origin lists, the newest first.
const MaxListed = 500

// GateAnswer is whether a gate admits a wallet, for a list of videos.
type GateAnswer struct {
	// Known is false if a chain that the gate reads cannot be read now.
	Known  bool
	Admits bool
	Tokens []string // ids of the tokens that gave the right, if the gate tells them apart
	// Through are the contracts of all rules that admit the wallet, without those in an `all` that refuses it.
	Through []TokenRef
	// EndsAt is when the right expires or, for a single rule that refuses, when it has expired; zero for neither.
	EndsAt time.Time
}
