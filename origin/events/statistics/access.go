package statistics

import (
	"crypto/sha256"
	"encoding/base64"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// lockout is a time in which a viewer could not watch a video.
type lockout struct {
	Start time.Time `json:"start,omitzero"`
	End   time.Time `json:"end,omitzero"` // zero until the viewer is admitted
}

// begin starts another lockout, unless this one covers the time or is newer. It reports whether it did.
func (l *lockout) begin(at time.Time) bool {
	if l.End.IsZero() && at.Sub(l.Start) <= keepKeys || !at.After(l.End) {
		return false
	}
	*l = lockout{Start: at}
	return true
}

// end reports whether an admission ends the lockout.
func (l *lockout) end(admitted time.Time) bool {
	if !l.End.IsZero() || !admitted.After(l.Start) || admitted.Sub(l.Start) > keepKeys {
		return false
	}
	l.End = admitted
	return true
}

// decisions are the latest ones about a viewer at a video. Edges deliver in any order, so they are compared by time.
type decisions struct {
	Admitted time.Time `json:"admitted,omitzero"`
	Refused  lockout   `json:"refused,omitzero"`
	CutOff   lockout   `json:"cut_off,omitzero"`
}

func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// walletPrefix begins the keys of all decisions about a wallet.
func walletPrefix(w model.Wallet) string { return "wallet/" + digest(string(w[:])) + "/" }

// walletKey makes each video a folder, because PostgreSQL lists those in one query.
func walletKey(w model.Wallet, videoDigest string) string {
	return walletPrefix(w) + videoDigest + "/last"
}

// decisionsKey returns the key of the decisions that an event belongs to, or "" if there are none.
func decisionsKey(e model.Event) string {
	switch {
	case e.Type == model.ViewingCounted, e.Type == model.ViewingStarted:
		return ""
	case !e.Wallet.IsZero():
		return walletKey(e.Wallet, digest(string(e.Video)))
	case e.Type == model.AccessRevoked || e.Type == model.AccessRestored:
		return "session/" + digest(string(e.Video)+"/"+string(e.Session))
	}
	return "" // without a wallet, a retry cannot be told from another viewer
}

// addDecision counts who is refused, comes back or is cut off. Adding an event again changes nothing.
func (b *batch) addDecision(p place, e model.Event) {
	key := decisionsKey(e)
	if key == "" {
		return
	}
	d := b.decisions[key]
	before := *d
	switch {
	case e.KeepsOut() && d.Refused.begin(e.Time):
		b.addAccess(p, refusedName)
	case e.Type == model.AccessRevoked && e.Presence().Watching() && d.CutOff.begin(e.Time):
		b.addAccess(p, cutOffName)
	case (e.Type == model.AccessGranted || e.Type == model.AccessRestored) && e.Time.After(d.Admitted):
		d.Admitted = e.Time
	}
	d.CutOff.end(d.Admitted)
	if d.Refused.end(d.Admitted) {
		b.returns = append(b.returns, b.placeOf(e.Video, d.Refused.Start))
	}
	if *d != before {
		b.decided[key] = d
	}
}

// addReturns counts the viewers who came back on the days of their refusals, so that no period has more of them than
// it has refusals.
func (b *batch) addReturns() error {
	if err := b.load(b.returns, nil); err != nil {
		return err
	}
	for _, p := range b.returns {
		if a := b.rows[videoKey(p.video, p.day)].access(); a.CameBack < a.Refused { // unless the refusal was erased
			b.addAccess(p, cameBackName)
		}
	}
	return nil
}

func (b *batch) addAccess(p place, name string) {
	b.change(libraryKey(p.day)).add(name, tally{plays: 1})
	b.change(videoKey(p.video, p.day)).add(name, tally{plays: 1})
}

func (s sums) access() model.AccessFigures {
	return model.AccessFigures{
		Refused: s[refusedName].plays, CameBack: s[cameBackName].plays, CutOff: s[cutOffName].plays,
	}
}
