package webhook

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const (
	// overlap is how long requests are also signed with a replaced secret.
	overlap = 24 * time.Hour
	// maxReplaced limits the replaced secrets in use. There can be several, so that repeating a rotation whose
	// response was lost does not drop the secret that the receiver has.
	maxReplaced = 5
)

// replacedSecret is an HMAC secret that still signs requests.
type replacedSecret struct {
	Sealed []byte    `json:"sealed"`
	Until  time.Time `json:"until"`
}

// RotateSecret gives a webhook a new HMAC secret, and returns it. Requests carry signatures of both secrets for
// a day, unless expirePrevious drops all earlier secrets at once. The ed25519 key stays, because its private part
// never leaves the origin.
func (h *Hooks) RotateSecret(id string, expirePrevious bool) (w Webhook, secret string, err error) {
	return h.rotate(id, expirePrevious, nil)
}

// Adopt makes an author the maker of a webhook, and gives it a new secret, which alone signs from now on. A suspended
// webhook goes on where it stopped.
func (h *Hooks) Adopt(id string, by Author) (w Webhook, secret string, err error) {
	return h.rotate(id, true, &by)
}

func (h *Hooks) rotate(id string, expirePrevious bool, adopter *Author) (w Webhook, secret string, err error) {
	const op = "origin/events/webhook.RotateSecret"
	s, err := h.find(id)
	if err != nil {
		return w, "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expire()
	old := s.record
	if len(old.Replaced) >= maxReplaced && !expirePrevious {
		return w, "", fault.New(op, fault.TooMany, "the secret was replaced %d times within a day, which is the limit: try again after %s, or expire the previous secrets",
			maxReplaced, old.Replaced[0].Until.Format(time.RFC3339))
	}
	next := keys(slices.Concat(crypt.Random(hmacBytes), []byte(s.keys[hmacBytes:])))
	until := h.cfg.Now().UTC().Truncate(time.Second).Add(overlap)
	s.record.Replaced = append(slices.Clone(old.Replaced), replacedSecret{h.cfg.Secrets.Seal(s.keys[:hmacBytes], "webhook "+id), until})
	s.record.Sealed, s.record.PreviousSecretExpiresAt = h.cfg.Secrets.Seal(next, "webhook "+id), until
	if expirePrevious {
		s.record.Replaced, s.record.PreviousSecretExpiresAt = nil, time.Time{}
	}
	if adopter != nil {
		h.assign(&s.record, *adopter)
	}
	if err := s.save(); err != nil {
		s.record = old
		return w, "", fault.Wrap(op, err)
	}
	s.keys = next
	wake(s.wake)
	return s.record.Webhook, next.secret(), nil
}

// sign returns the address and the signatures of a request.
func (s *sender) sign(id string, at time.Time, body []byte) (url, signatures string, err error) {
	s.mu.Lock()
	s.expire()
	r, k := s.record, s.keys
	s.mu.Unlock()
	if r.Suspended {
		return "", "", errSuspended(r.ID)
	}

	replaced := make([][]byte, len(r.Replaced))
	for i, old := range r.Replaced {
		if replaced[i], err = s.hooks.cfg.Secrets.Open(old.Sealed, "webhook "+r.ID); err != nil {
			return "", "", fault.Wrap("origin/events/webhook.sign", err)
		}
	}
	return r.URL, k.sign(id, at, body, replaced), nil
}
