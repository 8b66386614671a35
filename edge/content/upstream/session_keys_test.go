package upstream_test

import (
	"context"
	"testing"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// refusing is an origin that refuses every key with one kind of error.
type refusing fault.Kind

func (r refusing) Key(context.Context, model.VideoID, int, *model.Grant) ([]byte, error) {
	return nil, fault.New("origin", fault.Kind(r), "refused")
}

// toldSessions remembers the last method that was called.
type toldSessions string

func (t *toldSessions) GateMissed(model.VideoID)     { *t = "gate" }
func (t *toldSessions) ProofRefused(model.SessionID) { *t = "proof" }
func (t *toldSessions) Drop(model.VideoID)           {}

func TestRefusedKeyMakesTheSessionRecoverOrEnd(t *testing.T) {
	who, proof := model.Wallet{1}, &model.Receipt{}
	for name, c := range map[string]struct {
		origin fault.Kind
		grant  model.Grant
		told   toldSessions
		player fault.Kind
	}{
		"the gate has changed":                 {fault.Conflict, model.Grant{Wallet: who, Login: "l", Proof: proof}, "gate", fault.Stale},
		"the video is no longer public":        {fault.Forbidden, model.Grant{}, "gate", fault.Stale},
		"the proof is too old":                 {fault.Stale, model.Grant{Wallet: who, Login: "l", Proof: proof}, "proof", fault.Stale},
		"the session has no proof":             {fault.Forbidden, model.Grant{Wallet: who, Login: "l"}, "proof", fault.Stale},
		"a login at a domain of somebody else": {fault.Forbidden, model.Grant{Wallet: who, Login: "l", Proof: proof}, "", fault.Forbidden},
		"the file was dropped":                 {fault.Expired, model.Grant{}, "gate", fault.Expired},
		"no origin answers":                    {fault.Unavailable, model.Grant{Wallet: who}, "", fault.Unavailable},
	} {
		var told toldSessions
		keys := upstream.SessionKeys{Keys: refusing(c.origin), Sessions: &told, Facts: &told}
		if _, err := keys.Key(t.Context(), "v", 0, &c.grant); told != c.told || fault.KindOf(err) != c.player {
			t.Errorf("%s: sessions were told %q, want %q; the player gets %v, want %v", name, told, c.told, err, c.player)
		}
	}
}

// gated is an origin that gives keys for one proof only.
type gated struct{ proof *model.Receipt }

func (o gated) Key(_ context.Context, _ model.VideoID, _ int, g *model.Grant) ([]byte, error) {
	if g.Proof != o.proof {
		return nil, fault.New("origin", fault.Conflict, "the gate has changed")
	}
	return []byte("key"), nil
}

func TestKeyIsRequestedWithTheProofOfTheNewGate(t *testing.T) {
	before, after := &model.Grant{Proof: &model.Receipt{}}, &model.Grant{Proof: &model.Receipt{}}
	for name, c := range map[string]struct {
		latest []*model.Grant // at each look; nil for a lost right
		told   toldSessions
		player fault.Kind
	}{
		"the session was decided again":       {latest: []*model.Grant{after}},
		"the gate changes during the request": {latest: []*model.Grant{before, after}},
		"the new gate refuses the viewer":     {[]*model.Grant{before, nil}, "", fault.Revoked},
		"the edge missed the change":          {[]*model.Grant{before, before}, "gate", fault.Stale},
	} {
		var told toldSessions
		keys := upstream.SessionKeys{Keys: gated{after.Proof}, Sessions: &told, Facts: &told}
		keys.AwaitGate = func(context.Context, *model.Grant) (g *model.Grant, err error) {
			if g, c.latest = c.latest[0], c.latest[1:]; g == nil {
				err = fault.New("session", fault.Revoked, "the right was lost")
			}
			return g, err
		}
		key, err := keys.Key(t.Context(), "v", 0, before)
		if told != c.told || (key == nil) != (c.player != 0) || err != nil && fault.KindOf(err) != c.player {
			t.Errorf("%s: sessions were told %q, want %q; the player gets %q, %v", name, told, c.told, key, err)
		}
	}
}
