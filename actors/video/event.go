package video

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// event is a fact or a command for a video's actor.
type event interface{ event() }

type (
	// loaded has the record, claimed by this actor.
	loaded struct{ Video model.Video }
	// saved and saveFailed end a save or wipe.
	saved      struct{ Video model.Video }
	saveFailed struct{ Err error }
	// stepDone is the end of a probe, a pack or a packText.
	stepDone struct {
		ID       uint64
		Err      error
		Source   model.Source    // of a probe
		Plan     model.Plan      // of a probe
		Manifest *model.Manifest // of a pack
	}
	// grown is the end of a grow.
	grown struct {
		ID       uint64
		Err      error
		Manifest *model.Manifest
	}
	chunkDone struct {
		Number int
		Err    error
	}
	chunkProgressed struct{ Number, Done, Total int }
	packProgressed  struct{ Done, Total int }
	uploadMoved     struct{ Offset, Size int64 }
	// ticked reports that the time given by State.nextTick has come; idleChecked comes every few
	// seconds. If the origin is crowded, an actor without work retires at once.
	ticked      struct{}
	idleChecked struct{ Crowded bool }
	// timeCame reports that it is time to publish the video.
	timeCame struct{}
)

// Commands. Each is answered once.
type (
	edit struct {
		model.VideoEdit
		Harmless model.VideoID // from harmlessReplacement
	}
	setGate struct {
		Gate     json.RawMessage
		Harmless model.VideoID // from harmlessReplacement
	}
	setPublish struct {
		Publish  bool
		Harmless model.VideoID // from harmlessReplacement
	}
	setPoster struct {
		Poster *model.Blob
		Frame  *model.Frame
	}
	setOffer       struct{ Offer *model.Offer }
	setSites       struct{ Sites []model.Site }
	addCaptions    struct{ model.Caption }
	setCaptions    struct{ model.Caption }
	removeCaptions struct{ ID string }
	putAutomatic   struct {
		model.Caption
		File int // whose sound it is of
	}
	startReplacing struct{ By model.Video } // a record with Replaces
	takeFile       struct {
		Video model.Video       // a record with Replaces
		Texts map[string]string // from Packager.StoreTexts
	}
	retry           struct{}
	erase           struct{ ToTrash bool }
	uploadStarted   struct{ Upload string }
	uploadCompleted struct{ Upload string }
	uploadEnded     struct{ Upload string } // before it was complete, or after the video failed
)

func (loaded) event()          {}
func (saved) event()           {}
func (saveFailed) event()      {}
func (stepDone) event()        {}
func (grown) event()           {}
func (chunkDone) event()       {}
func (chunkProgressed) event() {}
func (packProgressed) event()  {}
func (uploadMoved) event()     {}
func (ticked) event()          {}
func (idleChecked) event()     {}
func (timeCame) event()        {}
func (edit) event()            {}
func (setGate) event()         {}
func (setPublish) event()      {}
func (setPoster) event()       {}
func (setOffer) event()        {}
func (setSites) event()        {}
func (putAutomatic) event()    {}
func (addCaptions) event()     {}
func (setCaptions) event()     {}
func (removeCaptions) event()  {}
func (startReplacing) event()  {}
func (takeFile) event()        {}
func (retry) event()           {}
func (erase) event()           {}
func (uploadStarted) event()   {}
func (uploadCompleted) event() {}
func (uploadEnded) event()     {}

// effect is an order to the shell, which carries out effects in sequence.
type effect interface{ String() string }

type (
	// save writes the record. The shell applies saved or saveFailed before any other event.
	save struct{ Video model.Video }
	// wipe deletes the record. The same events follow.
	wipe struct {
		Epoch   uint64
		ToTrash bool
	}
	// probe and pack start the step with this number.
	probe struct {
		ID    uint64
		Video model.Video
	}
	pack struct {
		ID    uint64
		Video model.Video
	}
	// grow starts to pack more of the video's beginning.
	grow struct {
		ID    uint64
		Video model.Video
	}
	// handOver starts the step that gives the content to the video that it is for.
	handOver struct {
		ID    uint64
		Video model.Video
	}
	// forget removes contents that were replaced.
	forget struct {
		Video model.Video
		Roots []string
	}
	// discard removes the beginning of a file that failed, when another one is uploaded.
	discard struct {
		Video     model.Video
		Beginning *model.Manifest
	}
	// packText starts the step that packages the captions.
	packText struct {
		ID    uint64
		Video model.Video
	}
	// submit sends chunks to the pool, and cancel removes all of the video's chunks from it.
	submit struct {
		Plan   model.Plan
		Chunks []model.Chunk
	}
	cancel struct{}
	// tidy removes the upload and the chunks that a video does not need.
	tidy struct{ Video model.Video }
	// remove removes everything of a deleted video.
	remove  struct{ Video model.Video }
	publish struct{ Progress model.Progress }
	answer  struct{ Err error }
	// retire stops the actor. Gone means that the video was deleted.
	retire struct{ Gone bool }
)

func (e save) String() string {
	s := "save " + string(e.Video.State)
	if e.Video.Publish {
		s += " publish"
	}
	if e.Video.Listed {
		s += " listed"
	}
	if b := e.Video.Beginning; b != nil {
		s += " ready " + b.Duration.String()
	}
	if n := len(e.Video.Done); n > 0 {
		s += fmt.Sprintf(" done %v", e.Video.Done)
	}
	if e.Video.Poster != nil {
		s += " poster " + e.Video.Poster.CID
	}
	if state := e.Video.AV1Status.State; state != "" {
		s += " AV1 " + string(state)
	}
	if e.Video.CaptionsPending {
		s += " captions pending"
	}
	if !e.Video.PublishAt.IsZero() {
		s += " at " + e.Video.PublishAt.Format(time.TimeOnly)
	}
	if len(e.Video.Sites) > 0 {
		s += fmt.Sprintf(" sites %v", e.Video.Sites)
	}
	if e.Video.Reason != "" {
		s += fmt.Sprintf(" %q", e.Video.Reason)
	}
	return s
}
func (wipe) String() string    { return "wipe" }
func (e probe) String() string { return fmt.Sprintf("probe #%d", e.ID) }
func (e pack) String() string  { return fmt.Sprintf("pack #%d", e.ID) }
func (e grow) String() string {
	return fmt.Sprintf("grow #%d to %d", e.ID, e.Video.Plan.Ready(e.Video.Done))
}
func (e packText) String() string {
	s := fmt.Sprintf("pack captions #%d", e.ID)
	for _, c := range e.Video.Captions {
		s += " " + c.ID
	}
	return s
}
func (e handOver) String() string {
	return fmt.Sprintf("hand over #%d to %s", e.ID, e.Video.Replaces.Video)
}
func (e forget) String() string { return fmt.Sprintf("forget %v", e.Roots) }
func (e discard) String() string {
	return fmt.Sprintf("discard beginning of %v", e.Beginning.Duration)
}
func (e submit) String() string {
	s := "submit"
	for _, c := range e.Chunks {
		s += fmt.Sprintf(" %d", c.Number)
	}
	return s
}
func (cancel) String() string { return "cancel chunks" }
func (tidy) String() string   { return "tidy" }
func (remove) String() string { return "remove" }
func (e publish) String() string {
	p := e.Progress
	s := fmt.Sprintf("tell %s %s %.1f%%", p.State, p.Stage, p.Percent)
	if p.ETA > 0 {
		s += fmt.Sprintf(" eta %s", p.ETA)
	}
	return s
}
func (e answer) String() string {
	if e.Err != nil {
		return "answer " + e.Err.Error()
	}
	return "answer ok"
}
func (e retire) String() string {
	if e.Gone {
		return "retire, gone"
	}
	return "retire"
}
