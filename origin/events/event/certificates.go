package event

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Each receipt has the certificate of the edge that signed it, which is half of an event. The stream
// stores each certificate once, and its hash in the events.

var (
	certField = []byte(`"certificate":"`)
	hashMark  = []byte(`"certificate":"#`) // no base64 begins like this
)

const (
	hashLength = 24
	// certRenewal is how often a certificate that is in use is stored again, which postpones its expiry.
	certRenewal = 24 * time.Hour
)

// certLife makes a certificate outlast the last event that names it.
func (s *Stream) certLife() time.Duration { return s.cfg.Keep + 2*certRenewal }

// expireCertificates drops unused certificates from memory, and sets an expiry on those that an older release stored
// without one. It does so once in each certRenewal.
func (s *Stream) expireCertificates() error {
	s.writing.Lock()
	defer s.writing.Unlock()
	now := s.cfg.Now()
	if now.Sub(s.swept) < certRenewal {
		return nil
	}
	maps.DeleteFunc(s.known, func(_ string, at time.Time) bool { return now.Sub(at) > certRenewal })
	s.cached.Clear()
	for from := []byte(nil); ; {
		rows, next, err := s.cfg.DB.Page("event_certificate", from, nil)
		if err != nil {
			return err
		}
		rows = slices.DeleteFunc(rows, func(r kv.StoredRow) bool { return !r.Expires.IsZero() })
		for i := range rows {
			rows[i].Expires = time.Now().Add(s.certLife()) // the database's clock, as in PutTTL
		}
		if err := s.cfg.DB.Import(rows); err != nil {
			return err
		}
		if from = next; next == nil {
			s.swept = now
			return nil
		}
	}
}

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
	if s.cfg.Now().Sub(s.known[hash]) > certRenewal && !added[hash] {
		if err := t.PutTTL(s.certs, []byte(hash), bytes.Clone(cert), s.certLife()); err != nil {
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
