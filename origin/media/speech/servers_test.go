package speech

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/language"
)

// pieceWith returns a piece that begins a minute into its video, and is loud in pairs of times, in seconds.
func pieceWith(length float64, loud ...float64) Piece {
	p := Piece{From: time.Minute, Samples: make([]byte, bytesIn(seconds(length)))}
	for stretch := range slices.Chunk(loud, 2) {
		for at := bytesIn(seconds(stretch[0])); at < bytesIn(seconds(stretch[1])); at += sampleBytes {
			binary.LittleEndian.PutUint16(p.Samples[at:], uint16(int16(4000*math.Sin(float64(at)/9))))
		}
	}
	return p
}

func ask(t *testing.T, c Client, p Piece, spoken string, server http.HandlerFunc) ([]Passage, error) {
	t.Helper()
	s := httptest.NewServer(server)
	defer s.Close()

	c.URL = s.URL + c.URL
	if c.Key == nil {
		c.Key = func() (string, error) { return "", nil }
	}
	return c.Transcribe(t.Context(), p, language.MustParse(spoken))
}

func answers(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }
}

// shown returns the cues of passages as "61.0-62.5 text".
func shown(passages []Passage) (lines []string) {
	cues, _ := Cues(passages)
	for _, c := range cues {
		lines = append(lines, fmt.Sprintf("%.1f-%.1f %s", c.From.Seconds(), c.To.Seconds(), c.Text))
	}
	return lines
}

// openAI has the limits of the hosted servers.
func openAI(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.Header.Get("Authorization") != "Bearer key":
		http.Error(w, `{"error":{"message":"no key"}}`, http.StatusUnauthorized)
	case r.ContentLength < 0 || r.ContentLength > 25_000_000:
		http.Error(w, `{"error":{"message":"Maximum content size limit exceeded"}}`, http.StatusRequestEntityTooLarge)
	case strings.HasPrefix(r.FormValue("model"), "gpt-") || r.FormValue("response_format") != "verbose_json":
		http.Error(w, `{"error":{"message":"response_format 'verbose_json' is not compatible with this model"}}`, http.StatusBadRequest)
	case r.FormValue("model") == "refuses-words" && r.MultipartForm.Value["timestamp_granularities[]"] != nil:
		http.Error(w, `{"error":{"message":"unknown param timestamp_granularities[]"}}`, http.StatusBadRequest)
	case r.FormValue("model") == "refuses-words":
		answers(`{"text":"x","segments":[{"start":0,"end":9,"text":" Hello, world."}]}`)(w, r)
	default:
		answers(`{"text":"x","segments":[{"start":0,"end":9,"text":" Hello, world."}],
			"words":[{"word":"Hello","start":1,"end":2.5},{"word":"world","start":6,"end":8}]}`)(w, r)
	}
}

// whisperCPP has the habits of its release 1.8.3.
func whisperCPP(w http.ResponseWriter, r *http.Request) {
	file, _, err := r.FormFile("file")
	if err != nil || r.URL.Path != "/inference" {
		http.NotFound(w, r)
		return
	}

	wav, _ := io.ReadAll(file)
	isWAV := string(wav[:4]) == "RIFF" && int(binary.LittleEndian.Uint32(wav[4:])) == len(wav)-8 && int(binary.LittleEndian.Uint32(wav[40:])) == len(wav)-44
	switch {
	case !isWAV:
		answers(`{"error":"failed to read audio data"}`)(w, r)
	case r.FormValue("language") == "":
		answers(`{"language":"english","segments":[{"start":1,"end":8,"text":" A translation."}]}`)(w, r)
	case !slices.Contains([]string{"pt", "zh", "no"}, r.FormValue("language")):
		http.Error(w, "unknown language", http.StatusInternalServerError)
	default:
		answers(`{"language":"portuguese","segments":[{"start":0,"end":9,"text":" Olá, mundo.","no_speech_prob":0.01,"words":[
			{"word":" Ol","start":1,"end":2},{"word":"á","start":2,"end":2.5},{"word":",","start":2.5,"end":6},
			{"word":" mundo","start":6,"end":8},{"word":".","start":8,"end":9}]}]}`)(w, r)
	}
}

func TestEachServerIsUnderstood(t *testing.T) {
	key := func() (string, error) { return "key", nil }
	byWords, inPortuguese := []string{"61.0-62.5 Hello,", "66.0-68.0 world."}, []string{"61.0-62.5 Olá,", "66.0-68.0 mundo."}
	for _, c := range []struct {
		name     string
		client   Client
		server   http.HandlerFunc
		seconds  float64
		language string
		want     []string
	}{
		{"OpenAI takes the longest piece", Client{Model: "whisper-1", Key: key}, openAI, 12*60 + 10, "en", byWords},
		{"Groq refuses the times of words", Client{Model: "refuses-words", Key: key}, openAI, 10, "en", []string{"61.0-68.0 Hello, world."}},
		{"whisper.cpp and a region", Client{URL: "/inference"}, whisperCPP, 10, "pt-BR", inPortuguese},
		{"whisper.cpp and a script", Client{URL: "/inference"}, whisperCPP, 10, "zh-Hant-TW", inPortuguese},
		{"whisper.cpp and Bokmål", Client{URL: "/inference"}, whisperCPP, 10, "nb", inPortuguese},
	} {
		t.Run(c.name, func(t *testing.T) {
			passages, err := ask(t, c.client, pieceWith(c.seconds, 1, 2.5, 6, 8), c.language, c.server)
			if got := shown(passages); err != nil || !slices.Equal(got, c.want) {
				t.Errorf("got %q, %v; want %q", got, err, c.want)
			}
		})
	}
}

func TestAnUnknownLanguageIsNamedAndNotRetried(t *testing.T) {
	_, err := ask(t, Client{URL: "/inference"}, pieceWith(5, 1, 4), "ak", whisperCPP)
	if got, ok := errors.AsType[*Refusal](err); !ok || got.IsPassing || !strings.Contains(got.Reason, "does not know the language ak") {
		t.Errorf("got %#v", err)
	}
}

func TestFailuresHaveTheServersReason(t *testing.T) {
	fails := func(status int, body string, header ...string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			for pair := range slices.Chunk(header, 2) {
				w.Header().Set(pair[0], pair[1])
			}
			w.WriteHeader(status)
			_, _ = io.WriteString(w, body)
		}
	}
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a redirect was followed") }))
	defer elsewhere.Close()

	for _, c := range []struct {
		name   string
		server http.HandlerFunc
		want   Refusal
	}{
		{"a model without times", openAI, Refusal{Reason: "400: response_format 'verbose_json' is not compatible"}},
		{"an error with 200", answers(`{"error":"failed to read audio data"}`), Refusal{Reason: "200: failed to read audio data"}},
		{"a rate limit", fails(429, `{"error":{"message":"slow down"}}`, "Retry-After", "90"),
			Refusal{Reason: "slow down", IsPassing: true, RetryAfter: 90 * time.Second}},
		{"a limit for years", fails(429, ``, "Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT"),
			Refusal{Reason: "429", IsPassing: true, RetryAfter: maxRetryAfter}},
		{"a crash", fails(500, "Internal\nServer Error"), Refusal{Reason: "500: Internal Server Error", IsPassing: true}},
		{"a proxy's limit", fails(413, "<html>…", "Content-Type", "text/html"), Refusal{Reason: "answered 413"}},
		{"FastAPI", fails(404, `{"detail":"Model 'x' is not installed locally"}`), Refusal{Reason: "404: Model 'x' is not installed"}},
		{"the key is echoed", fails(401, `{"error":{"message":"Incorrect API key: key!"}}`), Refusal{Reason: "Incorrect API …: …!"}},
		{"a redirect", fails(307, "", "Location", elsewhere.URL), Refusal{Reason: "it redirects"}},
		{"a broken connection", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
			Refusal{Reason: "does not answer", IsPassing: true}},
		{"plain text", answers("private words"), Refusal{Reason: "not a transcript"}},
		{"no segments", answers(`{"text":"private words"}`), Refusal{Reason: "has no times"}},
		{"no end", answers(`{"segments":[{"start":1,"text":"private words"}]}`), Refusal{Reason: "lacks its start, end or text"}},
		{"nanoseconds", answers(`{"segments":[{"start":0,"end":2e9,"text":"private words"}]}`), Refusal{Reason: "not seconds"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			client := Client{Model: "gpt-4o-transcribe", Key: func() (string, error) { return "key", nil }}
			_, err := ask(t, client, pieceWith(5, 1, 4), "en", c.server)
			got, ok := errors.AsType[*Refusal](err)
			if !ok || !strings.Contains(got.Reason, c.want.Reason) || strings.Contains(got.Reason, "private") {
				t.Fatalf("got %v, want %q", err, c.want.Reason)
			}
			if got.IsPassing != c.want.IsPassing || got.RetryAfter != c.want.RetryAfter {
				t.Errorf("got %+v, want %+v", *got, c.want)
			}
		})
	}
}
