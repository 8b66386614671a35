package event

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Each receipt has the certificate of the edge that signed it, which is half of an event. The stream
// stores each certificate once, and its hash in the events.

var (
	certField = []byte(`"certificate":"`)
	hashMark  = []byte(`"certificate":"#`) // no base64 begins like this
)

const hashLength = 24

// shorten replaces the certificate in the data of an event by its hash. Added has the certificates
// that this transaction stores.
func (s *Stream) shorten(t *kv.Txn, data json.RawMessage, added map[string]bool) (json.RawMessage, error) {
	start := bytes.Index(data, certField)
	if start < 0 {
		return data, nil
	}
	start += len(certField)
	length := bytes.IndexByte(data[start:], '"')
	if length <= hashLength || data[start] == '#' {
		return data, nil
	}
	cert := data[start : start+length]
	sum := sha256.Sum256(cert)
	hash := hex.EncodeToString(sum[:hashLength/2])
	if !s.known[hash] && !added[hash] {
		if err := t.Put(s.certs, []byte(hash), bytes.Clone(cert)); err != nil {
			return nil, err
		}
		added[hash] = true
	}
	out := make([]byte, 0, len(data)-length+1+hashLength)
	out = append(append(append(out, data[:start]...), '#'), hash...)
	return append(out, data[start+length:]...), nil
}

// restore undoes shorten. If the certificate is missing, it returns the data unchanged.
func (s *Stream) restore(data json.RawMessage) json.RawMessage {
	start := bytes.Index(data, hashMark)
	if start < 0 || len(data) < start+len(hashMark)+hashLength {
		return data
	}
	start += len(certField)
	end := start + 1 + hashLength
	cert, err := s.certificate(data[start+1 : end])
	if err != nil {
		return data
	}
	out := make([]byte, 0, len(data)+len(cert))
	out = append(append(out, data[:start]...), cert...)
	return append(out, data[end:]...)
}

// certificate returns a stored certificate, and reads it only once: a new leader replays two days of events, which
// have a few certificates for each edge.
func (s *Stream) certificate(hash []byte) ([]byte, error) {
	if cert, ok := s.cached.Load(string(hash)); ok {
		return cert.([]byte), nil
	}
	cert, err := s.certs.Get(hash)
	if err == nil {
		s.cached.Store(string(hash), cert)
	}
	return cert, err
}
