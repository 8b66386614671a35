package rest

import (
	"encoding/json"
	"fmt"
	"mime"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/textfile"
)

const (
	// maxBody is the largest JSON body: room for a gate with ten thousand wallets.
	maxBody = 1 << 20
	// MaxID is the longest id of a video or a session.
	MaxID = 64
)

// ReadBody reads a JSON body of at most 1 MiB.
func ReadBody(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if ct := r.Header.Get("Content-Type"); ct != "" {
		if media, _, err := mime.ParseMediaType(ct); err != nil || media != "application/json" {
			return nil, WrongMediaType("application/json")
		}
	}
	return ReadUpTo(w, r, maxBody, "the body is larger than %d bytes", maxBody)
}

// ReadJSON reads a JSON object of at most 1 MiB into v. It refuses members that v does not have.
func ReadJSON(w http.ResponseWriter, r *http.Request, v any) error {
	raw, err := ReadBody(w, r)
	if err != nil {
		return err
	}
	return textfile.Decode(raw, v)
}

// Send answers with v as JSON.
func Send(w http.ResponseWriter, status int, v any) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return fault.Wrap("origin/rest.Send", err)
	}
	if video, isVideo := v.(model.Video); isVideo {
		SetETag(w, etag.OfVideo(video))
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(raw)+1))
	w.WriteHeader(status)
	_, _ = w.Write(append(raw, '\n')) // fails only if the client has left
	return nil
}

// SetETag names the state of the record that an answer is about, for the If-Match of a later write. Send does it for a
// video.
func SetETag(w http.ResponseWriter, parts etag.Parts) { w.Header().Set("ETag", parts.ETag()) }

// SendText answers with a line of plain text.
func SendText(w http.ResponseWriter, status int, text string) error {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Content-Length", strconv.Itoa(len(text)+1))
	w.WriteHeader(status)
	_, _ = fmt.Fprintln(w, text) // fails only if the client has left
	return nil
}

// VideoID returns the {video} of the path, or NotFound if no video can have this id.
func VideoID(r *http.Request) (model.VideoID, error) {
	id := r.PathValue("video")
	ok := id != "" && len(id) <= MaxID
	for _, c := range []byte(id) {
		ok = ok && (c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_')
	}
	if !ok {
		return "", fault.New("origin/rest.VideoID", fault.NotFound, "no such video")
	}
	return model.VideoID(id), nil
}

// WrongMediaType is the error for a body of the wrong media type. No fault.Kind has its status,
// 415.
func WrongMediaType(wanted string) error { return wrongMediaType(wanted) }

type wrongMediaType string

// Error names the type that is wanted.
func (t wrongMediaType) Error() string { return "want " + string(t) }

// Problem returns the answer to the client.
func (t wrongMediaType) Problem() fault.Problem {
	return fault.Problem{Type: fault.ProblemBase + "media-type", Title: http.StatusText(http.StatusUnsupportedMediaType),
		Status: http.StatusUnsupportedMediaType, Detail: t.Error(), Field: "Content-Type"}
}

// NoContent answers with 204, unless it is given an error to return.
func NoContent(w http.ResponseWriter, err error) error {
	if err == nil {
		w.WriteHeader(http.StatusNoContent)
	}
	return err
}
