package playback

import (
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// Prefix is the common prefix of all paths that a Handler serves.
const Prefix = "/play/"

// object is what a path under /play/{ticket}/ names.
type object struct {
	kind      objectKind
	av1       bool // of a master playlist
	rendition string
	number    int // of a segment or a key window
}

type objectKind uint8

const (
	noObject objectKind = iota
	masterObject
	playlistObject
	initObject
	segmentObject
	keyObject
	posterObject
	steeringObject
	reportObject
	captionObject
	spriteObject
	wholeCaptionsObject
	slidingObject
	partsObject
	partObject
	objectKinds // their number
)

// String returns the metric label.
func (k objectKind) String() string {
	return [...]string{"other", "master", "playlist", "init", "segment", "key", "poster", "steering", "report", "caption", "sprite", "whole_captions",
		"playlist", "playlist", "part"}[k]
}

// route returns the pattern for logs and traces, in the form of http.Request.Pattern.
func (o object) route() string {
	if o.av1 {
		return "/play/{ticket}/" + model.AV1Master
	}
	return o.kind.route()
}

func (k objectKind) route() string {
	return [...]string{"/play/", "/play/{ticket}/master.m3u8", "/play/{ticket}/{rendition}/index.m3u8", "/play/{ticket}/{rendition}/init.mp4",
		"/play/{ticket}/{rendition}/{number}.m4s", "/play/{ticket}/key/{window}", "/play/{ticket}/poster.jpg",
		"/play/{ticket}/steering", "/play/{ticket}/cmcd", "/play/{ticket}/{captions}/{window}.vtt", "/play/{ticket}/sprites/{window}.jpg",
		"/play/{ticket}/{captions}/all.vtt", "/play/{ticket}/{rendition}/live.m3u8",
		"/play/{ticket}/{rendition}/parts.m3u8", "/play/{ticket}/{rendition}/part-{number}.m4s"}[k]
}

// spriteFolder is the folder of the preview pictures.
const spriteFolder = "sprites"

// maxDigits limits the number of a segment or key window. Nine digits are enough for years of
// video.
const maxDigits = 9

// parsePath splits a path into ticket and object. It allocates nothing.
func parsePath(path string) (model.Ticket, object, bool) {
	rest, ok := strings.CutPrefix(path, Prefix)
	if !ok {
		return "", object{}, false
	}
	ticket, rest, ok := strings.Cut(rest, "/")
	if !ok || ticket == "" {
		return "", object{}, false
	}
	switch rest {
	case "master.m3u8", model.AV1Master:
		return model.Ticket(ticket), object{kind: masterObject, av1: rest == model.AV1Master}, true
	case "poster.jpg":
		return model.Ticket(ticket), object{kind: posterObject}, true
	case "steering":
		return model.Ticket(ticket), object{kind: steeringObject}, true
	case "cmcd":
		return model.Ticket(ticket), object{kind: reportObject}, true
	}
	folder, file, ok := strings.Cut(rest, "/")
	if !ok || folder == "" || strings.Contains(file, "/") {
		return "", object{}, false
	}
	o := object{rendition: folder}
	switch {
	case folder == "key":
		o = object{kind: keyObject}
		o.number, ok = parseNumber(file)
	case file == "index.m3u8":
		o.kind = playlistObject
	case file == "init.mp4":
		o.kind = initObject
	case file == hls.SlidingFile:
		o.kind = slidingObject
	case file == hls.PartsFile:
		o.kind = partsObject
	case file == wholeCaptionsFile:
		o.kind = wholeCaptionsObject
	default:
		o.kind, file, ok = kindOfFile(folder, file)
		if ok {
			o.number, ok = parseNumber(file)
		}
	}
	return model.Ticket(ticket), o, ok
}

// kindOfFile splits a numbered file into its kind and its number.
func kindOfFile(folder, file string) (kind objectKind, number string, ok bool) {
	if number, ok = strings.CutSuffix(file, ".m4s"); ok {
		if id, ok := strings.CutPrefix(number, "part-"); ok {
			return partObject, id, true
		}
		return segmentObject, number, true
	}
	if number, ok = strings.CutPrefix(file, "init-"); ok {
		number, ok = strings.CutSuffix(number, ".mp4")
		return initObject, number, ok && number != "0"
	}
	if number, ok = strings.CutSuffix(file, ".vtt"); ok {
		return captionObject, number, true
	}
	number, ok = strings.CutSuffix(file, ".jpg")
	return spriteObject, number, ok && strings.HasPrefix(folder, spriteFolder)
}

// parseNumber reads a decimal number in the form that playlists use: no sign, no leading zero.
func parseNumber(s string) (int, bool) {
	if s == "" || len(s) > maxDigits || s[0] == '0' && len(s) > 1 || s[0] < '0' || s[0] > '9' {
		return 0, false
	}
	n, err := strconv.Atoi(s)
	return n, err == nil
}
