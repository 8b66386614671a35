// Package clients has the conversation that the command line of the previous release had with its origin,
// and replays its requests against the API of today. Anybody who updates an origin keeps the programs
// that call it, so today's answers must have what those answers had.
//
// test/interop/clients/record.sh records it.
package clients

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
)

// Exchange is a request and its answer. In all texts, a word in braces such as {video} stands for a
// value that each cluster has of its own.
type Exchange struct {
	Verb   string            `json:"verb"` // the command that sent the request
	Method string            `json:"method"`
	Path   string            `json:"path"`
	Header map[string]string `json:"header,omitempty"`
	Body   []byte            `json:"body,omitempty"`
	Status int               `json:"status"`
	// Answer is the JSON of the answer, Headers are those that the client reads.
	Answer  json.RawMessage   `json:"answer,omitempty"`
	Headers map[string]string `json:"headers,omitempty"`
}

// Sent lists the headers of requests that are kept, Read those of answers.
var (
	Sent = []string{"Content-Type", "Accept", "Idempotency-Key", "Tus-Resumable", "Upload-Length", "Upload-Metadata", "Upload-Offset", "Upload-Checksum"}
	Read = []string{"Content-Type", "Location", "Streamgate-Video", "Tus-Resumable", "Upload-Offset", "Upload-Length"}
)

// Values are what the words in braces stand for.
type Values map[string]string

// Fill replaces the words by their values.
func (v Values) Fill(text string) string {
	for name, value := range v {
		text = strings.ReplaceAll(text, "{"+name+"}", value)
	}
	return text
}

// Hide replaces the values by their words, long ones first.
func (v Values) Hide(text string) string {
	names := make([]string, 0, len(v))
	for name, value := range v {
		if value != "" {
			names = append(names, name)
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(v[b]) - len(v[a]) })
	for _, name := range names {
		text = strings.ReplaceAll(text, v[name], "{"+name+"}")
	}
	return text
}

// Verbs reads the commands of verbs.txt.
func Verbs(path string) ([]string, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var verbs []string
	for line := range strings.SplitSeq(string(raw), "\n") {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			verbs = append(verbs, line)
		}
	}
	return verbs, nil
}

// Load reads a conversation.
func Load(path string) ([]Exchange, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var all []Exchange
	return all, json.Unmarshal(raw, &all)
}

// Save writes a conversation, an exchange a line.
func Save(path string, all []Exchange) error {
	var out bytes.Buffer
	for i, e := range all {
		raw, err := json.Marshal(e)
		if err != nil {
			return err
		}
		out.WriteString([]string{"[\n", ",\n"}[min(i, 1)])
		out.Write(raw)
	}
	out.WriteString("\n]\n")
	return os.WriteFile(path, out.Bytes(), 0o644)
}
