package leaks_test

import (
	"encoding/binary"
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/detect"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/traced"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

const audience = 20_000

// viewer returns a wallet of the audience. They are as alike as wallets can be.
func viewer(n int) (w model.Wallet) {
	binary.BigEndian.PutUint32(w[16:], uint32(n))
	return w
}

// judge compares a copy with the audience, of which the first wallets are guilty. It fails if another one is named, or if
// more of the others reach any chance than that chance allows.
func judge(t *testing.T, windows []detect.Window, guilty int) leaks.Verdict {
	t.Helper()
	lineup, err := leaks.NewLineup(windows, traced.Secret)
	noError(t, err)
	var chances []float64
	for n := range audience {
		if chance := lineup.Compare(viewer(n)); n >= guilty {
			chances = append(chances, chance)
		}
	}
	v := lineup.Verdict(4*time.Second, 1)
	for _, m := range v.Matches {
		if int(binary.BigEndian.Uint32(m.Wallet[16:])) >= guilty {
			t.Errorf("the innocent wallet %s is named, with the chance %g", m.Wallet, m.Chance)
		}
	}
	// The limit of Kolmogorov and Smirnov, which a true distribution exceeds once in a billion times.
	limit := math.Sqrt(math.Log(2/1e-9) / 2 / float64(len(chances)))
	slices.Sort(chances)
	for i, stated := range chances {
		isLastOfValue := i+1 == len(chances) || chances[i+1] != stated
		if share := float64(i+1) / float64(len(chances)); isLastOfValue && math.Abs(share-stated) > limit {
			t.Errorf("%.4f of the innocent wallets match as well as %.4f should", share, stated)
		}
	}
	return v
}

// shows returns a copy of that many windows, with the variants that choose returns. It returns false for an unreadable one.
func shows(windows int, choose func(window int) (model.Variant, bool)) (out []detect.Window) {
	for n := range windows {
		w := detect.Window{Number: n, Noise: 0.8, Speed: 1}
		if v, ok := choose(n); ok {
			w.Score = 12 - 24*float64(v)
		}
		out = append(out, w)
	}
	return out
}

func TestOnlyThoseWhoMadeACopyAreNamed(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	of := func(n, window int) model.Variant { return traced.Gets(viewer(n), window) }
	alone := func(w int) (model.Variant, bool) { return of(0, w), true }
	spliced := func(w int) (model.Variant, bool) { return of(random.IntN(2), w), true }
	// Where two viewers differ, their average should be unreadable, but the encoder's artefacts can read as a variant.
	faint := func(w int) (model.Variant, bool) {
		if of(0, w) == of(1, w) {
			return of(0, w), true
		}
		return model.VariantA, w%3 == 0
	}
	for _, c := range []struct {
		name          string
		copy          []detect.Window
		guilty, named int
		reason        string
	}{
		{"just enough bits", shows(35, alone), 1, 1, ""},
		{"a bit too few", shows(34, alone), 1, 0, leaks.TooShort},
		{"every twentieth bit is wrong", shows(75, func(w int) (model.Variant, bool) { return of(0, w) ^ model.Variant(w%20/19), true }), 1, 1, ""},
		{"two average", shows(100, func(w int) (model.Variant, bool) { return of(0, w), of(0, w) == of(1, w) }), 2, 2, ""},
		{"two average, and some gaps are misread", shows(56, faint), 2, 0, leaks.TooShort},
		{"two splice twenty minutes", shows(300, spliced), 2, 2, ""},
		{"two splice three minutes", shows(45, spliced), 2, 0, leaks.NoViewer},
		{"three show the minority's variant", shows(900, func(w int) (model.Variant, bool) { return of(0, w) ^ of(1, w) ^ of(2, w), true }),
			3, 0, leaks.NoViewer},
		{"the opposite of a viewer's", shows(75, func(w int) (model.Variant, bool) { return 1 - of(0, w), true }), 0, 0, leaks.NoViewer},
		{"the team's download", shows(900, func(int) (model.Variant, bool) { return model.VariantA, true }), 0, 0, leaks.NoViewer},
		{"a third is readable", shows(75, func(w int) (model.Variant, bool) { return of(0, w), w%3 == 0 }), 1, 0, leaks.TooDamaged},
		{"nothing is readable", shows(75, func(int) (model.Variant, bool) { return 0, false }), 0, 0, leaks.NoMark},
		{"nothing is shown", nil, 0, 0, leaks.AnotherVideo},
	} {
		t.Run(c.name, func(t *testing.T) {
			if v := judge(t, c.copy, c.guilty); len(v.Matches) != c.named || v.Reason != c.reason || (v.Detail == "") != (c.reason == "") {
				t.Errorf("%+v, want %d named, reason %q", v, c.named, c.reason)
			}
		})
	}
}

func TestTheChanceIsThatOfTheWholeAudience(t *testing.T) {
	v := judge(t, shows(50, func(w int) (model.Variant, bool) { return traced.Gets(viewer(0), w) ^ model.Variant(w/49), true }), 1)
	want := audience * (1 + 50) / math.Exp2(50)
	if len(v.Matches) != 1 || v.Matches[0].BitsWrong != 1 || math.Abs(v.Matches[0].Chance/want-1) > 1e-9 || v.BitsNeeded != 35 {
		t.Errorf("%+v, want one wrong bit and the chance %g", v, want)
	}
}

func TestTheChanceCountsEveryAddedSearch(t *testing.T) {
	for _, c := range []struct {
		name                  string
		speed                 float64
		turn, files, searches int
		note                  string
	}{
		{"another speed", 1.5, 0, 1, 7, "The mark was found at 1.5 times the normal speed."},
		{"a turn", 1, 90, 1, 4, "The picture is turned by 90° clockwise."},
		{"two earlier files", 1, 0, 3, 3, ""},
		{"all of these", 0.5, 270, 3, 84, "The mark was found at 0.5 times the normal speed. The picture is turned by 270° clockwise."},
	} {
		t.Run(c.name, func(t *testing.T) {
			windows := shows(50, func(w int) (model.Variant, bool) { return traced.Gets(viewer(0), w), true })
			windows[49].Speed, windows[49].Turn = c.speed, c.turn
			lineup, err := leaks.NewLineup(windows, traced.Secret)
			noError(t, err)
			lineup.Compare(viewer(0))
			lineup.Compare(viewer(1))

			v := lineup.Verdict(4*time.Second, c.files)
			want := 2 * float64(c.searches) / math.Exp2(50)
			if len(v.Matches) != 1 || math.Abs(v.Matches[0].Chance/want-1) > 1e-9 || strings.Join(v.Notes, " ") != c.note {
				t.Errorf("%+v, want the chance %g and the notes %q", v, want, c.note)
			}
			if needed := int(math.Ceil(math.Log2(2e6 * float64(c.searches)))); v.BitsNeeded != needed {
				t.Errorf("%d bits are needed, want %d", v.BitsNeeded, needed)
			}
		})
	}
}
