package session

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// A preview shows a member of the video's team what viewers see. An origin's signed grant lets it play
// in place of a watcher's answer. Its wallet holds nothing, so the other cases work as for any viewer: a
// preview as a stranger has no grant and the gate refuses it, and a preview of a sale is revoked by the
// gate.

// soldAfter is how long a preview plays until its pass is sold.
const soldAfter = 10 * time.Second

// showPreview lets a preview play without asking a watcher.
func (s *State) showPreview(now time.Time) []effect {
	s.seq++
	return s.answer(now, decided{Seq: s.seq, Verdict: model.Verdict{Allowed: true, Rule: "preview", Reason: "a preview for the video's team"}})
}

// sellLater makes the preview of a sale lose its right after a while.
func (s *Service) sellLater(e *entry) {
	if e.preview != nil && e.preview.Preview != nil && e.preview.Preview.As == model.AsSold {
		time.AfterFunc(soldAfter, func() { s.send(e, passSold{ReceivedAt: time.Now()}) }) // nothing happens if the session has ended
	}
}

// passSold asks a watcher about the wallet, as after a transfer. It has no pass, so the gate refuses it.
func (s *State) passSold(now time.Time, e passSold) []effect {
	s.preview = false
	if s.changedAt.IsZero() {
		s.changedAt = e.ReceivedAt
	}
	return s.askAboutChange(now, true, time.Time{})
}

// mostSessions is how many sessions the wallet may have. A preview has one, however often its page is loaded.
func (a *shell) mostSessions() int {
	if a.e.preview != nil {
		return 1
	}
	return a.s.cfg.MaxPerWallet
}
