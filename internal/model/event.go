package model

import (
	"encoding/json"
	"strings"
	"time"
)

// EventType says what happened.
type EventType string

// The types of events.
const (
	AccessGranted  EventType = "access.granted"
	AccessDenied   EventType = "access.denied"
	AccessRevoked  EventType = "access.revoked"
	AccessRestored EventType = "access.restored"
	ViewingStarted EventType = "viewing.started" // a viewer who waited for the video has begun to play it
	ViewingEnded   EventType = "viewing.ended"
	ViewingMoved   EventType = "viewing.moved"   // an edge dropped an idle session that another edge still has
	ViewingIdle    EventType = "viewing.idle"    // an edge no longer hears from the viewer of an open session
	ViewingResumed EventType = "viewing.resumed" // it hears from the viewer again

	VideoCreated     EventType = "video.created"
	VideoReady       EventType = "video.ready"
	VideoPublished   EventType = "video.published"
	VideoUnpublished EventType = "video.unpublished"
	VideoDeleted     EventType = "video.deleted"
	VideoErrored     EventType = "video.errored"
	GateUpdated      EventType = "gate.updated"
	LiveStarted      EventType = "live.started" // also after an interruption
	LiveInterrupted  EventType = "live.interrupted"
	LiveEnded        EventType = "live.ended"
	UploadCompleted  EventType = "upload.completed"

	PassClaimed   EventType = "pass.claimed"
	PassMoved     EventType = "pass.moved"
	PassTakenBack EventType = "pass.taken_back"
	PassKept      EventType = "pass.kept"   // it was to be taken back, but has gone to another wallet
	PassFailed    EventType = "pass.failed" // a step will not be retried

	OrderPaid        EventType = "order.paid"    // by card
	OrderRenewed     EventType = "order.renewed" // a member has paid for another period
	OrderRefunded    EventType = "order.refunded"
	OrderDisputed    EventType = "order.disputed"
	OrderUnfulfilled EventType = "order.unfulfilled" // it is paid, and has no pass
	OrderCancelled   EventType = "order.cancelled"   // its renewals, on the site's own pages
	OrderWithdrawn   EventType = "order.withdrawn"   // its buyer asks for the money back
	OrderResumed     EventType = "order.resumed"     // either of those was undone

	CheckFailing   EventType = "check.failing"
	CheckRecovered EventType = "check.recovered"
)

// EventTypes are all types, in the order of the documentation.
var EventTypes = []EventType{
	AccessGranted, AccessDenied, AccessRevoked, AccessRestored,
	ViewingStarted, ViewingEnded, ViewingMoved, ViewingIdle, ViewingResumed,
	VideoCreated, UploadCompleted, VideoReady, VideoErrored, VideoPublished, VideoUnpublished, VideoDeleted, GateUpdated,
	LiveStarted, LiveInterrupted, LiveEnded, PassClaimed, PassMoved, PassTakenBack, PassKept, PassFailed,
	OrderPaid, OrderRenewed, OrderRefunded, OrderDisputed, OrderUnfulfilled,
	OrderCancelled, OrderWithdrawn, OrderResumed, CheckFailing, CheckRecovered,
}

// IsAboutSale reports whether the type is order.* or pass.*.
func (t EventType) IsAboutSale() bool {
	return strings.HasPrefix(string(t), "order.") || strings.HasPrefix(string(t), "pass.")
}

// MaxEvents is the largest number of events in one request of an edge.
const MaxEvents = 250

// Event is something that happened to a video or a viewer: the JSON of GET /v1/events.
type Event struct {
	ID      string          `json:"id,omitempty"` // set by the origin; ids sort by the time at which it got the event
	Type    EventType       `json:"type"`
	Time    time.Time       `json:"time"`
	Video   VideoID         `json:"video,omitempty"`
	Title   string          `json:"title,omitempty"`
	Session SessionID       `json:"session,omitempty"`
	Wallet  Wallet          `json:"wallet,omitzero"`
	Region  string          `json:"region,omitempty"`
	Node    NodeName        `json:"node,omitempty"`
	Data    json.RawMessage `json:"data,omitempty"`
	// Key identifies the event before it has an ID. An origin keeps one event for each key. It is
	// not part of the API.
	Key string `json:"key,omitempty"`
}

// AccessData is the data of the events access.*.
type AccessData struct {
	Rule        string  `json:"rule"`
	Sentence    string  `json:"sentence"` // why, in words
	ChainID     ChainID `json:"chain_id,omitempty"`
	BlockNumber uint64  `json:"block_number,omitempty"`
	BlockHash   Hash    `json:"block_hash,omitzero"`
	LogIndex    *uint32 `json:"log_index,omitempty"`
	// TookMS is how many milliseconds passed from the request, or from the moment when the edge learned
	// of the change, until the decision was in force. It is 0 if neither caused the decision.
	TookMS float64 `json:"took_ms,omitempty"`
	// Reason is why a right was revoked, as the session's state says it: right-lost, gate-changed and so on.
	Reason string `json:"reason,omitempty"`
	// Transfer is what took the right, if a transfer did.
	Transfer *TokenLoss `json:"transfer,omitempty"`
	// Device is what the viewer of a grant watches on.
	Device DeviceClass `json:"device,omitempty"`
	// Pending is set on a refusal if the viewer has the right, and only its confirmations are missing.
	Pending bool `json:"pending,omitempty"`
	Presence
	// Until is when the session ends at the latest.
	Until time.Time `json:"until,omitzero"`
	// Receipt is the signed record of the decision.
	Receipt json.RawMessage `json:"receipt,omitempty"`
}

// TokenLoss is a token that has left a viewer's wallet. It names no recipient, because erasing that wallet would not
// find the event.
type TokenLoss struct {
	Contract Address `json:"contract"`
	TokenID  string  `json:"token_id,omitempty"`
	Burned   bool    `json:"burned,omitempty"`
}

// Presence says whether the viewer of a decision was watching.
type Presence struct {
	// Waiting is set if the session was opened before its video's start, and has requested no media yet.
	Waiting bool `json:"waiting,omitempty"`
	// Idle is set if the edge does not hear from the viewer.
	Idle bool `json:"idle,omitempty"`
}

// Presence returns the presence of an event access.*. Stored events may have none; their viewers count as watching.
func (e Event) Presence() (p Presence) {
	_ = json.Unmarshal(e.Data, &p) // damaged data says nothing
	return p
}

// Watching reports whether a revocation cuts somebody off.
func (p Presence) Watching() bool { return !p.Waiting && !p.Idle }

// KeepsOut reports whether an event is the refusal of a viewer who lacks the right. A buyer who is faster than the
// confirmations of their pass gets in moments later.
func (e Event) KeepsOut() bool {
	if e.Type != AccessDenied {
		return false
	}
	var data struct{ Pending bool }
	_ = json.Unmarshal(e.Data, &data) // damaged data says nothing
	return !data.Pending
}

// IsPlay reports whether an event shows that its session is a play. A session can have several such events.
func (e Event) IsPlay() bool {
	return e.Type == ViewingStarted || (e.Type == AccessGranted && !e.Presence().Waiting)
}

// LastPlay is when somebody last played a video.
type LastPlay struct {
	Video VideoID   `json:"video"`
	Time  time.Time `json:"time"`
}

// MaxPositionBatch limits the positions that an edge sends in one request.
const MaxPositionBatch = 500

// Position is where a viewer stopped in a video. Origins answer a PositionQuery without the last three fields.
type Position struct {
	Video    VideoID   `json:"video"`
	Seconds  float64   `json:"position_seconds"`
	Duration float64   `json:"duration_seconds"`
	Time     time.Time `json:"time"` // when it reached the edge

	Wallet        Wallet    `json:"wallet,omitzero"`
	SessionOpened time.Time `json:"session_opened_at,omitzero"`
	Public        bool      `json:"public,omitempty"` // the video's gate admits anybody
}

// Positions is a list of positions between an edge and an origin.
type Positions struct {
	Positions []Position `json:"positions"`
}

// PositionQuery asks for a wallet's position in one video, or in all if Video is empty.
type PositionQuery struct {
	Wallet Wallet  `json:"wallet"`
	Video  VideoID `json:"video,omitempty"`
}

// Unused is the reason why a session ended that nobody used. Its viewer can continue it, also at
// another edge.
const Unused = "unused"

// ViewingData is the data of the events viewing.*.
type ViewingData struct {
	Reason  string      `json:"reason,omitempty"` // of an end: closed, session-expired or Unused
	Seconds float64     `json:"seconds"`          // since the session was opened
	Device  DeviceClass `json:"device,omitempty"` // of a start
}

// Report is what a session's edge records about a decision, its viewer's presence, or its end.
type Report struct {
	Type     EventType
	Time     time.Time
	Session  SessionID
	Video    VideoID
	Wallet   Wallet
	Receipt  *Receipt // of a decision. It has no Signature if it could not be signed
	Sentence string
	Took     time.Duration // see AccessData.TookMS
	Until    time.Time
	Reason   string    // of a revocation or of the end
	Transfer *Transfer // that caused a revocation
	Device   DeviceClass
	Presence Presence      // at a decision
	Pending  bool          // see AccessData.Pending
	Open     time.Duration // how long the session was open
	Counted  *Counted      // for the type ViewingCounted, which has no session
}

// ViewingCounted is the type of the counts that edges report for statistics. They are no events of the
// stream.
const ViewingCounted EventType = "viewing.counted"

// StartupBounds are the upper bounds of the classes of startup times, in milliseconds. There is one
// more class above the last.
var StartupBounds = []float64{100, 200, 300, 400, 500, 600, 800, 1000, 1300, 1600, 2000, 3000, 5000, 10000}

// Counted is what an edge counted at a video within a minute. It says nothing about single viewers.
type Counted struct {
	First    int      `json:"first"`             // number of the first segment
	Segments []uint32 `json:"segments"`          // how often each was requested
	Startups []uint32 `json:"startups,omitzero"` // playback starts by class of StartupBounds
	Stalls   uint32   `json:"stalls,omitempty"`
	// WatchMS is the watch time by device. It is nil from earlier releases; Segments then yield the time.
	WatchMS map[DeviceClass]uint64 `json:"watch_ms,omitzero"`
	// Experience is zero from earlier releases.
	Experience Experience `json:"experience,omitzero"`
}
