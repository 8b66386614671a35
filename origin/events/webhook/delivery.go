package webhook

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
)

// State is how far a delivery is.
type State string

// The states of a delivery.
const (
	Delivered State = "delivered"
	Retrying  State = "retrying"
	Failed    State = "failed" // not sent again, except by Resend
)

const (
	// The log is kept this long, for deliveries that succeeded and for others.
	keepDelivered, keepOthers = 3 * 24 * time.Hour, 30 * 24 * time.Hour
	// maxAnswer is how much of an answer is read, and maxShown how much of it is in the log.
	maxAnswer, maxShown = 4 << 10, 300
	maxRetryAfter       = time.Hour
)

// Delivery is an event that was sent to a webhook at least once.
type Delivery struct {
	ID       string          `json:"id"` // of the event
	Type     model.EventType `json:"type"`
	Video    model.VideoID   `json:"video,omitempty"`
	State    State           `json:"state"`
	Attempts int             `json:"attempts"`
	FirstAt  time.Time       `json:"first_at"`
	LastAt   time.Time       `json:"last_at"`
	NextAt   time.Time       `json:"next_at,omitzero"`
	Status   int             `json:"status,omitempty"`   // of the last answer
	Response string          `json:"response,omitempty"` // its beginning
	Error    string          `json:"error,omitempty"`    // why the last attempt failed
	TookMS   float64         `json:"took_ms"`
}

// record adds the result of an attempt. While the receiver is down, no event is given up.
func (d *Delivery) record(r result, now time.Time, down bool) {
	d.Attempts++
	d.LastAt, d.NextAt = now, time.Time{}
	d.Status, d.Response, d.Error, d.TookMS = r.status, r.body, r.text(), math.Round(r.took.Seconds()*1e4)/10
	switch {
	case r.ok():
		d.State = Delivered
	case r.missing || !down && now.Sub(d.FirstAt) > giveUp:
		d.State = Failed
	default:
		d.State, d.NextAt = Retrying, now.Add(max(r.retryAfter, jittered(schedule[min(d.Attempts, len(schedule))-1])))
		if last := d.FirstAt.Add(giveUp + time.Second); last.After(now) && d.NextAt.After(last) {
			d.NextAt = last
		}
	}
}

// result is the outcome of a request.
type result struct {
	status     int // 0 without an answer
	body       string
	err        error
	missing    bool // the event was deleted
	took       time.Duration
	retryAfter time.Duration
}

func (r result) ok() bool { return r.err == nil && r.status >= 200 && r.status < 300 }

func (r result) text() string {
	switch {
	case r.ok():
		return ""
	case r.missing:
		return "the event is no longer stored"
	case r.err != nil && errors.Is(r.err, context.DeadlineExceeded):
		return "no answer within " + answerTimeout.String()
	case r.err != nil:
		return fault.Detail(r.err)
	case r.status >= 300 && r.status < 400:
		return "answered " + strconv.Itoa(r.status) + ": redirects are not followed, change the address of the webhook"
	}
	return "answered " + strconv.Itoa(r.status) + " " + http.StatusText(r.status)
}

// payload is the body of a request: the event as in GET /v1/events, and the timestamp that Standard
// Webhooks wants.
type payload struct {
	model.Event
	Timestamp time.Time `json:"timestamp"`
}

// attempt sends an event.
func (s *sender) attempt(ctx context.Context, e model.Event) result {
	if e.ID == "" {
		return result{missing: true}
	}
	body, err := json.Marshal(payload{e, e.Time})
	if err != nil {
		return result{err: err}
	}
	now := s.hooks.cfg.Now()
	to, signatures, err := s.sign(e.ID, now, body)
	if err != nil {
		return result{err: err}
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to, bytes.NewReader(body))
	if err != nil {
		return result{err: err}
	}
	for name, value := range map[string]string{
		"Content-Type": "application/json", "User-Agent": "StreamGate-Webhooks/1",
		"Webhook-Id": e.ID, "Webhook-Timestamp": strconv.FormatInt(now.Unix(), 10), "Webhook-Signature": signatures,
	} {
		req.Header.Set(name, value)
	}
	begun := time.Now()
	res, err := s.hooks.client.Do(req)
	if err != nil {
		return result{err: withoutURL(err), took: time.Since(begun)}
	}
	defer res.Body.Close()
	answer, _ := io.ReadAll(io.LimitReader(res.Body, maxAnswer)) // the status alone decides
	r := result{status: res.StatusCode, took: time.Since(begun), body: strings.ToValidUTF8(string(answer[:min(len(answer), maxShown)]), "")}
	if seconds, err := strconv.Atoi(res.Header.Get("Retry-After")); err == nil && seconds > 0 {
		r.retryAfter = min(time.Duration(min(seconds, 1<<20))*time.Second, maxRetryAfter)
	}
	return r
}

// withoutURL removes the URL, which may have a token, from an error of http.Client.
func withoutURL(err error) error {
	if u := errors.Unwrap(err); u != nil {
		return u
	}
	return err
}

func logPrefix(webhook string) []byte { return append([]byte(webhook), '/') }

// logKey is the key of a delivery. Newer events come first.
func logKey(webhook, id string) ([]byte, error) {
	n, err := event.NumberOf(id)
	return binary.BigEndian.AppendUint64(logPrefix(webhook), ^n), err
}

func (h *Hooks) putDelivery(t *kv.Txn, webhook string, d Delivery) error {
	key, err := logKey(webhook, d.ID)
	if err != nil {
		return err
	}
	raw, err := json.Marshal(d)
	if err != nil {
		return err
	}
	keep := keepOthers
	if d.State == Delivered {
		keep = keepDelivered
	}
	if d.State == Retrying && d.Type.IsAboutSale() { // the cursor has passed it, so only this row remembers it
		keep = event.KeepUnsent
	}
	return t.PutTTL(h.deliveries, key, raw, keep)
}

// Deliveries returns a page of the log, the newest events first, and the token of the next page.
func (h *Hooks) Deliveries(webhook string, size int, token string) (out []Delivery, next string, err error) {
	const op = "origin/events/webhook.Deliveries"
	if _, err := h.find(webhook); err != nil {
		return nil, "", err
	}
	from := logPrefix(webhook)
	if token != "" {
		at, err := base64.RawURLEncoding.DecodeString(token)
		if err != nil || len(at) != 8 {
			return nil, "", fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
		}
		from = append(from, at...)
	}
	out = []Delivery{}
	err = h.deliveries.Scan(logPrefix(webhook), from, func(key, value []byte) (bool, error) {
		if len(out) == size {
			next = base64.RawURLEncoding.EncodeToString(key[len(key)-8:])
			return false, nil
		}
		var d Delivery
		if err := json.Unmarshal(value, &d); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		out = append(out, d)
		return true, nil
	})
	return out, next, fault.Wrap(op, err)
}

// Resend sends an event of the log again, now, and returns the result.
func (h *Hooks) Resend(ctx context.Context, webhook, id string) (d Delivery, err error) {
	const op = "origin/events/webhook.Resend"
	s, err := h.find(webhook)
	if err != nil {
		return d, err
	}
	key, err := logKey(webhook, id)
	var raw []byte
	if err == nil {
		raw, err = h.deliveries.Get(key)
	}
	if err != nil {
		return d, fault.New(op, fault.NotFound, "no delivery %.40q", id)
	}
	if err := json.Unmarshal(raw, &d); err != nil {
		return d, fault.As(op, fault.Corrupt, err)
	}
	e, err := h.cfg.Events.Get(id)
	if err != nil {
		return d, fault.Wrap(op, err)
	}
	r := s.attempt(ctx, e)
	now := h.cfg.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.ok() || d.State != Retrying { // an automatic retry keeps its schedule
		d.record(r, now, false)
		if !r.ok() {
			d.State, d.NextAt = Failed, time.Time{}
		}
		delete(s.retries, id)
	} else {
		d.Status, d.Error, d.LastAt = r.status, r.text(), now
	}
	return d, fault.Wrap(op, s.save(d))
}

// Test sends an event of the type webhook.test and returns the result. It is not in the log.
func (h *Hooks) Test(ctx context.Context, webhook string) (Delivery, error) {
	s, err := h.find(webhook)
	if err != nil {
		return Delivery{}, err
	}
	now := h.cfg.Now().UTC()
	e := model.Event{ID: event.Random(), Type: "webhook.test", Time: now, Data: json.RawMessage(`{}`)}
	r := s.attempt(ctx, e)
	d := Delivery{ID: e.ID, Type: e.Type, FirstAt: now}
	d.record(r, now, false)
	if !r.ok() {
		d.State, d.NextAt = Failed, time.Time{}
	}
	return d, nil
}
