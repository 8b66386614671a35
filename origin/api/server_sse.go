package api

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

const (
	// pingEvery is the time between the pings of an idle stream.
	pingEvery = 4 * time.Second
	// eventTime is how long a client may take to receive one event before it counts as gone.
	eventTime = 10 * time.Second
)

// stream writes server-sent events.
type stream struct {
	w  http.ResponseWriter
	rc *http.ResponseController
}

// begin sends the header and a first ping at once, so that the client knows that the stream is open.
func (s stream) begin(at string) error {
	h := s.w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("X-Accel-Buffering", "no") // or nginx buffers the events
	s.w.WriteHeader(http.StatusOK)
	return s.ping(at)
}

// ping sends a ping. If the stream has a position, the ping has it too, so that a client can continue that has not
// received an event yet.
func (s stream) ping(at string) error {
	head := "event: ping\n"
	if at != "" {
		head += "id: " + at + "\n"
	}
	return s.write(head, struct{}{})
}

// write sends an event whose first lines are head.
func (s stream) write(head string, v any) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return err
	}
	_ = s.rc.SetWriteDeadline(time.Now().Add(eventTime)) // fails only with httptest's recorder
	if _, err := fmt.Fprintf(s.w, "%sdata: %s\n\n", head, raw); err != nil {
		return err
	}
	return s.rc.Flush()
}
