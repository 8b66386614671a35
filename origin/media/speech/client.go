package speech

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/language"
)

const (
	// requestTime lets a small machine take several times the length of a piece.
	requestTime    = 30 * time.Minute
	maxAnswerBytes = 8 << 20
	maxRetryAfter  = 6 * time.Hour
	maxReason      = 300 // characters
)

// Client calls one server. Safe for concurrent use.
type Client struct {
	URL   string                 // in full, because its path differs among servers
	Model string                 // empty for a server that has only one
	Key   func() (string, error) // read for each request; it may be empty
}

// Refusal is a failure of the server, or of the way to it. Its text is fit for a creator.
type Refusal struct {
	Reason     string
	IsPassing  bool          // another attempt may succeed
	RetryAfter time.Duration // 0 if the server did not say
	status     int
}

// Error implements error.
func (r *Refusal) Error() string { return r.Reason }

// Transcribe returns what is said in a piece, with the times of the video. Unless ctx has ended, an error is a *Refusal.
func (c Client) Transcribe(ctx context.Context, p Piece, spoken language.Tag) ([]Passage, error) {
	body, err := c.send(ctx, p, spoken, true)

	// Some servers refuse the whole request if it asks for the times of words.
	refusal, _ := errors.AsType[*Refusal](err)
	if refusal != nil && (refusal.status == http.StatusBadRequest || refusal.status == http.StatusUnprocessableEntity) {
		body, err = c.send(ctx, p, spoken, false)
	}
	if err != nil {
		return nil, blameLanguage(err, spoken)
	}
	return readAnswer(body, p)
}

func (c Client) send(ctx context.Context, p Piece, spoken language.Tag, withWords bool) ([]byte, error) {
	key, err := c.Key()
	if err != nil {
		return nil, &Refusal{Reason: "the file with the key for the transcription server cannot be read", IsPassing: true}
	}

	limited, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	req, err := c.request(limited, p, spoken, withWords)
	if err != nil {
		return nil, &Refusal{Reason: "the address of the transcription server is not valid"}
	}
	if key != "" {
		req.Header.Set("Authorization", "Bearer "+key)
	}

	// The sound is gated, and only the operator says who hears it.
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	resp, err := client.Do(req)
	if err != nil {
		return nil, unreachable(ctx, err)
	}
	defer resp.Body.Close()

	body, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswerBytes+1))
	switch {
	case err != nil:
		return nil, unreachable(ctx, err)
	case len(body) > maxAnswerBytes:
		return nil, &Refusal{Reason: fmt.Sprintf("the transcription server's answer has more than %d MiB", maxAnswerBytes>>20)}
	}
	return body, refusalIn(resp, body, key)
}

// request does not copy the samples.
func (c Client) request(ctx context.Context, p Piece, spoken language.Tag, withWords bool) (*http.Request, error) {
	fields := [][2]string{{"language", codeOf(spoken)}, {"response_format", "verbose_json"}}
	if c.Model != "" {
		fields = append(fields, [2]string{"model", c.Model})
	}
	if withWords {
		fields = append(fields, [2]string{"timestamp_granularities[]", "segment"}, [2]string{"timestamp_granularities[]", "word"})
	}

	// Writes to a buffer do not fail.
	var head bytes.Buffer
	form := multipart.NewWriter(&head)
	for _, f := range fields {
		_ = form.WriteField(f[0], f[1])
	}
	file, _ := form.CreatePart(textproto.MIMEHeader{"Content-Type": {"audio/wav"},
		"Content-Disposition": {multipart.FileContentDisposition("file", "sound.wav")}})
	_, _ = file.Write(p.wavHeader())
	tail := "\r\n--" + form.Boundary() + "--\r\n"

	body := io.MultiReader(bytes.NewReader(head.Bytes()), bytes.NewReader(p.Samples), strings.NewReader(tail))
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.URL, body)
	if err != nil {
		return nil, err
	}
	req.ContentLength = int64(head.Len() + len(p.Samples) + len(tail))
	req.Header.Set("Content-Type", form.FormDataContentType())
	return req, nil
}

func unreachable(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err // the address may have a secret in its query
	}
	return &Refusal{Reason: "the transcription server does not answer: " + err.Error(), IsPassing: true}
}

// refusalIn returns nil for an answer that has no error. whisper.cpp reports some with the status 200.
func refusalIn(resp *http.Response, body []byte, key string) error {
	status, said := resp.StatusCode, reasonIn(body)
	switch {
	case status == http.StatusOK && said == "":
		return nil
	case status >= 300 && status < 400:
		said = "it redirects, and the sound is sent to no other address"
	case said == "" && !strings.Contains(resp.Header.Get("Content-Type"), "html"):
		said = string(body)
	}

	if key != "" {
		said = strings.ReplaceAll(said, key, "…")
	}
	said = strings.Join(strings.Fields(strings.ToValidUTF8(said, "")), " ")

	reason := fmt.Sprintf("the transcription server answered %d", status)
	if said != "" {
		reason += fmt.Sprintf(": %.*s", maxReason, said)
	}
	isPassing := status == http.StatusTooManyRequests || status == http.StatusRequestTimeout || status >= 500
	return &Refusal{Reason: reason, IsPassing: isPassing, RetryAfter: retryAfter(resp.Header.Get("Retry-After")), status: status}
}

// reasonIn reads the errors of OpenAI and Groq (error.message), whisper.cpp (error) and servers in Python (detail).
func reasonIn(body []byte) string {
	var answer struct{ Error, Detail json.RawMessage }
	_ = json.Unmarshal(body, &answer) // anything else has no reason

	for _, raw := range []json.RawMessage{answer.Error, answer.Detail} {
		var text string
		var object struct{ Message string }
		switch {
		case len(raw) == 0 || json.Unmarshal(raw, &text) == nil && text == "":
		case text != "":
			return text
		case json.Unmarshal(raw, &object) == nil && object.Message != "":
			return object.Message
		default:
			return string(raw)
		}
	}
	return ""
}

func retryAfter(header string) time.Duration {
	if seconds, err := strconv.ParseFloat(header, 64); err == nil && seconds > 0 {
		return time.Duration(min(seconds, maxRetryAfter.Seconds()) * float64(time.Second))
	}
	if at, err := http.ParseTime(header); err == nil {
		return min(max(time.Until(at), 0), maxRetryAfter)
	}
	return 0
}
