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
				return Removal{At: rapid.Int64Range(1, 4).Draw(t, "at"), Incarnation: rapid.Uint64Range(0, 4).Draw(t, "incarnation"), Origin: rapid.Bool().Draw(t, "origin"),
					NameServer: rapid.Bool().Draw(t, "dns"), Worker: rapid.Bool().Draw(t, "worker")}
			}), 0, 3).Draw(t, label),
		LegacyEnded: rapid.Bool().Draw(t, label+" ended"),
		Drains:      anyOrders(t, label+" drains"), Weights: anyOrders(t, label+" weights"),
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
		if a.LegacyEnded && !ab.LegacyEnded {
			t.Fatal("a finished upgrade became unfinished")
		}
		for name, removal := range a.Removed {
			if ab.Removed[name].At < removal.At || !ab.Excludes(model.Node{Name: name, Incarnation: removal.Incarnation}) {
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

func TestInitialRecordDependsOnTheNode(t *testing.T) {
	tests := map[string]struct {
		cfg          Config
		known, ended bool
	}{
		"first origin of a new cluster":    {Config{Fresh: true, Founder: true}, true, true},
		"first origin with data of before": {Config{Founder: true}, true, false},
		"edge with data of before":         {Config{}, true, false},
		"new node without a record":        {Config{Fresh: true}, false, true},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			tt.cfg.File = filepath.Join(t.TempDir(), "trust.json")
			b := open(t, tt.cfg)
			if b.Known() != tt.known || b.UpgradeFinished() != tt.ended {
				t.Fatalf("known %v, upgrade finished %v; want %v, %v", b.Known(), b.UpgradeFinished(), tt.known, tt.ended)
			}
			if !tt.known {
				return
			}
			// The next start finds data, which must not be taken for that of the first release.
			again := open(t, Config{File: tt.cfg.File, Founder: tt.cfg.Founder})
			if !again.Known() || again.UpgradeFinished() != tt.ended {
				t.Errorf("after a restart: known %v, upgrade finished %v", again.Known(), again.UpgradeFinished())
			}
		})
	}
}

func TestRemovedNodeNeedsANewCertificate(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trust.json")
	b := open(t, Config{File: file, Fresh: true, Founder: true})
	at := time.Now()
	changed := b.Changed()
	if err := b.learn(Record{Removed: map[model.NodeName]Removal{"edge-2": {At: at.UnixMilli(), Incarnation: 7}}}); err != nil {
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
			{model.Node{Name: "edge-2", Incarnation: 7}, true},
			{model.Node{Name: "edge-2", Incarnation: 8}, false},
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
	removal := Record{Removed: map[model.NodeName]Removal{"edge-2": {At: 5, Incarnation: 5}}}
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
			`{"format":1,"legacy_ended":true,"removed":{"edge-1":{"at_unix_millis":5,"incarnation":1},"edge-2":{"at_unix_millis":7,"incarnation":0}}}`},
		"of a later release": {`{"format":1,"removed":{"edge-1":{"at_unix_millis":5,"incarnation":1,"by":"ann"}},"legacy_ended":false,"later":[1]}`,
			`{"format":1,"later":[1],"legacy_ended":true,"removed":{"edge-1":{"at_unix_millis":5,"by":"ann","incarnation":1},"edge-2":{"at_unix_millis":7,"incarnation":0}}}`},
	} {
		t.Run(what, func(t *testing.T) {
			if err := os.WriteFile(name, []byte(c.before), 0o600); err != nil {
				t.Fatal(err)
			}
			b := open(t, Config{File: name})
			for _, r := range []Record{{LegacyEnded: true}, {Removed: map[model.NodeName]Removal{"edge-2": {At: 7}}}} {
				if err := b.learn(r); err != nil {
					t.Fatal(err)
				}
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
