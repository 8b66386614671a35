package pairing

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func request(code, network string, now time.Time) model.Pairing {
	return model.Pairing{Code: code, Secret: []byte("hash"), Video: "v", Site: "watch.example", Screen: model.Device{Agent: "TV", Network: network},
		State: model.PairingWaiting, Until: now.Add(10 * time.Minute)}
}

func want(t *testing.T, what string, err error, kind fault.Kind) {
	t.Helper()
	if err == nil || fault.KindOf(err) != kind {
		t.Errorf("%s: %v, want %v", what, err, kind)
	}
}

func TestChangeWakesTheScreenAndComesOnce(t *testing.T) {
	b, now := New(), time.Now()
	if err := b.Add(request("KTR482", "n", now)); err != nil {
		t.Fatal(err)
	}
	want(t, "the same code again", b.Add(request("KTR482", "n", now)), fault.Conflict)
	var waiting sync.WaitGroup
	waiting.Go(func() { b.Await(t.Context(), "KTR482", 1) })
	p, err := b.Find("KTR482", "phone")
	if err != nil || p.Version != 1 {
		t.Fatalf("%+v, %v", p, err)
	}
	p.Version, p.State, p.Video, p.Secret = 2, model.PairingApproved, "another video", []byte("another browser")
	if err := b.Change(p); err != nil {
		t.Fatal(err)
	}
	waiting.Wait()
	want(t, "a change of the old version", b.Change(p), fault.Conflict)
	if got, err := b.Find("KTR482", ""); err != nil || got.State != model.PairingApproved || got.Video != "v" || string(got.Secret) != "hash" {
		t.Errorf("the screen's own request was changed: %+v, %v", got, err)
	}
	b.Await(t.Context(), "KTR482", 1) // returns at once, as for an unknown code
	b.Await(t.Context(), "BBB111", 1)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	b.Await(ctx, "KTR482", 2)
}

func TestPairingsAreForgotten(t *testing.T) {
	b, now := New(), time.Now()
	b.now = func() time.Time { return now }
	for i := range maxPerNetwork {
		if err := b.Add(request(fmt.Sprintf("BBB%03d", i), "n", now)); err != nil {
			t.Fatal(err)
		}
	}
	want(t, "one more in the network", b.Add(request("CCC000", "n", now)), fault.TooMany)
	if err := b.Add(request("CCC000", "other", now)); err != nil {
		t.Errorf("in another network: %v", err)
	}
	now = now.Add(11 * time.Minute)
	_, err := b.Find("BBB000", "")
	want(t, "after its time", err, fault.NotFound)
	want(t, "a late change", b.Change(request("BBB000", "n", now)), fault.NotFound)
	if err := b.Add(request("DDD000", "n", now)); err != nil || len(b.pairings) != 1 || len(b.perNetwork) != 1 {
		t.Errorf("%v; %d pairings of %d networks are left, want 1", err, len(b.pairings), len(b.perNetwork))
	}
}

func TestWrongCodesAreCountedByNetwork(t *testing.T) {
	b, now := New(), time.Now()
	b.now = func() time.Time { return now }
	if err := b.Add(request("KTR482", "tv", now)); err != nil {
		t.Fatal(err)
	}
	for i := range wrongCodes {
		_, err := b.Find(fmt.Sprintf("BBB%03d", i), "guesser")
		want(t, "a wrong code", err, fault.NotFound)
	}
	_, err := b.Find("KTR482", "guesser")
	want(t, "the right code after too many wrong ones", err, fault.TooMany)
	for _, network := range []string{"phone", ""} {
		if _, err := b.Find("KTR482", network); err != nil {
			t.Errorf("network %q: %v", network, err)
		}
	}
	now = now.Add(wrongCodeInterval)
	if _, err := b.Find("KTR482", "guesser"); err != nil {
		t.Errorf("a minute later: %v", err)
	}
}

func TestBadPairingsAreRefused(t *testing.T) {
	now := time.Now()
	for name, change := range map[string]func(*model.Pairing){
		"no code":       func(p *model.Pairing) { p.Code = "" },
		"no secret":     func(p *model.Pairing) { p.Secret = nil },
		"no network":    func(p *model.Pairing) { p.Screen.Network = "" },
		"an hour":       func(p *model.Pairing) { p.Until = now.Add(time.Hour) },
		"expired":       func(p *model.Pairing) { p.Until = now },
		"a long agent":  func(p *model.Pairing) { p.Phone.Agent = strings.Repeat("x", maxText+1) },
		"a large login": func(p *model.Pairing) { p.Login = make([]byte, maxLogin+1) },
	} {
		p := request("KTR482", "n", now)
		change(&p)
		want(t, name, New().Add(p), fault.Invalid)
	}
}
