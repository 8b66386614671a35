package server

import (
	"net/url"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/internal/fault"
)

// wantFiles is the value of the query parameter "start" with which a player requests the first
// files together with its session.
const wantFiles = "files"

// maxStartAt exceeds the length of any video.
const maxStartAt = 1e6 // seconds

// startOf reads from a request for a session how its player begins.
func startOf(q url.Values) (s playback.Start, err error) {
	s.AV1 = q.Get("codec") == "av1"
	s.Load = q.Get("start") == wantFiles

	if s.At, err = startAt(q.Get("at")); err != nil {
		return s, err
	}
	if s.MaxBitrate, err = startLimit(q, "max_bitrate"); err != nil {
		return s, err
	}
	s.MaxHeight, err = startLimit(q, "max_height")
	return s, err
}

// startAt parses the time of the video, in seconds, at which a player begins.
func startAt(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	seconds, err := strconv.ParseFloat(text, 64)
	if err != nil || !(seconds >= 0 && seconds <= maxStartAt) { // NaN is neither
		return 0, fault.At("edge/server.startAt", fault.Invalid, "at", "%.20q is not a time in seconds, such as 61.5", text)
	}
	return time.Duration(seconds * float64(time.Second)), nil
}

// startLimit parses a limit for the first rendition. It returns 0 if there is none.
func startLimit(q url.Values, name string) (int, error) {
	text := q.Get(name)
	if text == "" {
		return 0, nil
	}

	limit, err := strconv.Atoi(text)
	if err != nil || limit < 1 {
		return 0, fault.At("edge/server.startLimit", fault.Invalid, name, "%.20q is not a whole number above 0", text)
	}
	return limit, nil
}
