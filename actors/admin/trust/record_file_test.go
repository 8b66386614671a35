package trust

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func anyRecord(t *rapid.T, label string) Record {
	return Record{
		Removed: rapid.MapOfN(rapid.SampledFrom([]model.NodeName{"edge-1", "edge-2", "watch-1"}),
			rapid.Custom(func(t *rapid.T) Removal {
				return Removal{At: rapid.Int64Range(1, 4).Draw(t, "at"), Origin: rapid.Bool().Draw(t, "origin"),
					NameServer: rapid.Bool().Draw(t, "dns"), Worker: rapid.Bool().Draw(t, "worker")}
			}), 0, 3).Draw(t, label),
		Drains: anyOrders(t, label+" drains"), Weights: anyOrders(t, label+" weights"),
	}.Merge(Record{}) // which drops the orders of removed nodes
}

func anyOrders(t *rapid.T, label string) Orders {
	return rapid.MapOfN(rapid.SampledFrom([]model.NodeName{"edge-1", "edge-2"}), rapid.Custom(func(t *rapid.T) Order {
		return Order{At: rapid.Int64Range(1, 5).Draw(t, "at"), Percent: rapid.IntRange(0, 1).Draw(t, "percent"),
			Incarnation: rapid.Uint64Range(0, 1).Draw(t, "incarnation"), Done: rapid.Bool().Draw(t, "done")}
	}), 0, 2).Draw(t, label)
}

func TestMergeIsCommutativeAssociativeAndIdempotent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b, c := anyRecord(t, "a"), anyRecord(t, "b"), anyRecord(t, "c")
		ab := a.Merge(b)
		if !ab.Equal(b.Merge(a)) {
			t.Fatalf("a+b = %+v, b+a = %+v", ab, b.Merge(a))
		}
		if !ab.Merge(c).Equal(a.Merge(b.Merge(c))) {
			t.Fatal("merging depends on the order of three records")
		}
		if !ab.Merge(b).Equal(ab) || !a.Merge(a).Equal(a) {
			t.Fatal("merging the same record twice changes it")
		}
		for name, removal := range a.Removed {
			if ab.Removed[name].At < removal.At || !ab.Excludes(model.Node{Name: name}) {
				t.Fatalf("removal of %s became weaker: %+v after %+v", name, ab.Removed[name], removal)
			}
		}
		back, err := fromWire(toWire(ab))
		if err != nil || !back.Equal(ab) {
			t.Fatalf("record %+v is %+v after a round trip, error %v", ab, back, err)
		}
	})
}

func open(t *testing.T, cfg Config) *Store {
	t.Helper()
	b, err := Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestOnlyANewNodeWaitsForTheRecordOfAnOrigin(t *testing.T) {
	for cfg, want := range map[Config]bool{{Fresh: true, Founder: true}: true, {Founder: true}: true, {}: true, {Fresh: true}: false} {
		cfg.File = filepath.Join(t.TempDir(), "trust.json")
		if got := open(t, cfg).Known(); got != want {
			t.Errorf("%+v: known %v, want %v", cfg, got, want)
		}
	}
}

func TestRelease06NeverLearnsToTakeAnEdgesWord(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trust.json")
	b := open(t, Config{File: file})

	raw, err := os.ReadFile(file)
	if err != nil || sorted(t, raw) != `{"format":1,"legacy_ended":true}` || !toWire(b.Record()).GetLegacyEnded() {
		t.Errorf("on disk %s, %v; sent %v", raw, err, toWire(b.Record()))
	}
}

func TestOutdatedNodeIsDistrustedUntilItIsUpgraded(t *testing.T) {
	b := open(t, Config{File: filepath.Join(t.TempDir(), "trust.json")})
	trusted := func(name string) bool { return b.Trusted(&x509.Certificate{Subject: pkix.Name{CommonName: name}}) }

	changed := b.Changed()
	b.Refuse(map[model.NodeName]string{"edge-1": "0.5.0"})
	if trusted("edge-1") || !trusted("edge-2") {
		t.Errorf("the outdated node is trusted: %v; another one: %v", trusted("edge-1"), trusted("edge-2"))
	}
	if changed == b.Changed() {
		t.Error("open connections are not reviewed")
	}

	b.Refuse(nil)
	if !trusted("edge-1") {
		t.Error("the upgraded node is not trusted")
	}
}

func TestRemovedNodeNeedsANewCertificate(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trust.json")
	b := open(t, Config{File: file, Fresh: true, Founder: true})
	at := time.Now()
	changed := b.Changed()
	if err := b.learn(Record{Removed: map[model.NodeName]Removal{"edge-2": {At: at.UnixMilli()}}}); err != nil {
		t.Fatal(err)
	}
	select {
	case <-changed:
	default:
		t.Error("Changed was not closed")
	}
	leaf := func(name string, issued time.Time) *x509.Certificate {
		return &x509.Certificate{Subject: pkix.Name{CommonName: name}, NotBefore: issued}
	}
	for _, b := range []*Store{b, open(t, Config{File: file})} {
		if b.Trusted(leaf("edge-2", at.Add(-time.Minute))) {
			t.Error("the removed node is trusted")
		}
		if !b.Trusted(leaf("edge-2", at.Add(time.Minute))) || !b.Trusted(leaf("edge-1", at.Add(-time.Minute))) {
			t.Error("a new machine with that name, or another node, is not trusted")
		}
		for _, tt := range []struct {
			node model.Node
			want bool
		}{
			{model.Node{Name: "edge-1", Incarnation: 7}, false},
			{model.Node{Name: "edge-2", Incarnation: 8, CertifiedAt: at.Unix()}, true}, // restarted
			{model.Node{Name: "edge-2", Incarnation: 8, CertifiedAt: at.Unix() + 1}, false},
		} {
			if b.Excludes(tt.node) != tt.want {
				t.Errorf("%+v: want excluded %v", tt.node, tt.want)
			}
		}
	}
}

func TestUnreadableRecordIsAnError(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trust.json")
	for _, content := range []string{"", "{", `{"removed":{"":{}}}`, `{"removed":[]}`} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(Config{File: file}); fault.KindOf(err) != fault.Corrupt && fault.KindOf(err) != fault.Invalid {
			t.Errorf("%q: %v", content, err)
		}
	}
}

// With a full disk the removal still takes effect, and the origin reports that it is not saved yet.
func TestRemovalTakesEffectEvenIfItCannotBeSaved(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "gone")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	b := open(t, Config{File: filepath.Join(dir, "trust.json")})
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	removal := Record{Removed: map[model.NodeName]Removal{"edge-2": {At: 5}}}
	for range 2 {
		if err := b.learn(removal); fault.KindOf(err) != fault.Unavailable {
			t.Fatalf("learn without a disk: %v, want kind unavailable", err)
		}
	}
	if !b.Excludes(model.Node{Name: "edge-2", Incarnation: 5}) {
		t.Error("the removed node is still trusted")
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := b.learn(removal); err != nil {
		t.Fatal(err)
	}
	if !open(t, Config{File: filepath.Join(dir, "trust.json")}).Excludes(model.Node{Name: "edge-2", Incarnation: 5}) {
		t.Error("learn returned nil, but the record is not on disk")
	}
}

func TestFieldsOfALaterReleaseArePreserved(t *testing.T) {
	name := filepath.Join(t.TempDir(), "trust.json")
	for what, c := range map[string]struct{ before, after string }{
		"without a format": {`{"removed":{"edge-1":{"at_unix_millis":5,"incarnation":1}},"legacy_ended":false}`,
			`{"format":1,"legacy_ended":true,"removed":{"edge-1":{"at_unix_millis":5,"incarnation":1},"edge-2":{"at_unix_millis":7}}}`},
		"of a later release": {`{"format":1,"removed":{"edge-1":{"at_unix_millis":5,"incarnation":1,"by":"ann"}},"legacy_ended":false,"later":[1]}`,
			`{"format":1,"later":[1],"legacy_ended":true,"removed":{"edge-1":{"at_unix_millis":5,"by":"ann","incarnation":1},"edge-2":{"at_unix_millis":7}}}`},
	} {
		t.Run(what, func(t *testing.T) {
			if err := os.WriteFile(name, []byte(c.before), 0o600); err != nil {
				t.Fatal(err)
			}
			b := open(t, Config{File: name})
			if err := b.learn(Record{Removed: map[model.NodeName]Removal{"edge-2": {At: 7}}}); err != nil {
				t.Fatal(err)
			}
			raw, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if got := sorted(t, raw); got != c.after {
				t.Errorf("%s\nwant %s", got, c.after)
			}
			if again := open(t, Config{File: name}); !again.Record().Equal(b.Record()) {
				t.Errorf("record read from the file: %+v", again.Record())
			}
		})
	}
}

// sorted returns JSON on one line with sorted members.
func sorted(t *testing.T, raw []byte) string {
	t.Helper()
	var v any
	if err := json.Unmarshal(raw, &v); err != nil {
		t.Fatal(err)
	}
	out, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

func TestFileOfANewerFormatIsNotChanged(t *testing.T) {
	name := filepath.Join(t.TempDir(), "trust.json")
	const content = `{"format":2,"removed":["edge-1"]}`
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(Config{File: name}); fault.KindOf(err) != fault.Unsupported || !strings.Contains(err.Error(), name) || !strings.Contains(err.Error(), "run the release") {
		t.Errorf("%v", err)
	}
	if raw, err := os.ReadFile(name); err != nil || string(raw) != content {
		t.Errorf("%s, %v", raw, err)
	}
}
