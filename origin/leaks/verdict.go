package leaks

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/media/variant"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/detect"
)

// A wallet's variants are pseudorandom, and secret from everybody who has not watched with it. So whatever a copy shows,
// and however it was damaged or mixed, an innocent wallet agrees with each bit that was read like a fair coin. That
// makes the stated chance exact, and independent of how well origin/media/detect reads.
//
// Each file of a video is another set of coins, so the chance is multiplied by their number. Speeds and turns are not:
// the detector chooses among them without knowing a wallet. They are counted too, as a margin, if a copy has needed them.

const (
	// MaxChance is the limit for the chance that any innocent viewer agrees with a copy as well as a wallet that is named.
	MaxChance = 1e-6
	// promising is the chance below which a longer copy would probably name a wallet.
	promising = 1e-2
	// cleanNoise is the detect.Window.Noise up to which a mark would have survived.
	cleanNoise = 1.0
)

// Why a copy names nobody.
const (
	AnotherVideo = "another_video"
	NoMark       = "no_mark"
	TooDamaged   = "too_damaged"
	TooShort     = "too_short"
	NoViewer     = "no_viewer"
)

// Verdict is what a copy says.
type Verdict struct {
	Matches []Match `json:"matches"` // the surest first
	// Reason and Detail say why there are none.
	Reason string `json:"reason,omitempty"`
	Detail string `json:"detail,omitempty"`
	// Notes are sentences about the copy, whether or not it names somebody.
	Notes []string `json:"notes,omitempty"`

	Viewers    int `json:"viewers"`     // wallets that it was compared with
	BitsShown  int `json:"bits_shown"`  // key windows that were found in it
	BitsRead   int `json:"bits_read"`   // those of them whose variant is clear
	BitsNeeded int `json:"bits_needed"` // to name one of the viewers, if none is wrong
}

func (v Verdict) isMostlyUnread() bool { return 4*v.BitsRead < v.BitsShown }

// Match is a wallet that a copy came from.
type Match struct {
	Wallet model.Wallet `json:"wallet"`
	// Chance is an upper bound on the probability that any innocent viewer matches as well.
	Chance    float64 `json:"chance"`
	BitsWrong int     `json:"bits_wrong"`
}

// bit is the variant that a copy shows in a window.
type bit struct {
	secret variant.Window
	shown  model.Variant
}

// Lineup compares wallets with a copy. Its memory does not grow with their number.
type Lineup struct {
	windows []detect.Window
	bits    []bit
	tails   []float64 // by wrong bits: the chance that one innocent wallet has no more
	viewers int
	fewest  int     // wrong bits of any wallet
	close   []Match // those that may be named; Chance is still that of one wallet
}

// NewLineup prepares the comparison with a copy. Secret returns that of a key window.
func NewLineup(windows []detect.Window, secret func(window int) (variant.Window, error)) (*Lineup, error) {
	l := &Lineup{windows: windows}
	for _, w := range windows {
		if shown, ok := w.Variant(); ok {
			s, err := secret(w.Number)
			if err != nil {
				return nil, err
			}
			l.bits = append(l.bits, bit{s, shown})
		}
	}
	l.tails, l.fewest = binomialTails(len(l.bits)), len(l.bits)
	return l, nil
}

// binomialTails returns, for each k up to n, the chance of at most k heads in n tosses of a fair coin.
func binomialTails(n int) []float64 {
	logFactorial := func(k int) float64 { v, _ := math.Lgamma(float64(k + 1)); return v }
	out, sum := make([]float64, n+1), math.SmallestNonzeroFloat64 // never state a chance of 0
	for k := range out {
		sum += math.Exp(logFactorial(n) - logFactorial(k) - logFactorial(n-k) - float64(n)*math.Ln2)
		out[k] = min(sum, 1)
	}
	return out
}

// Compare adds a wallet, and returns the chance that one innocent wallet agrees with the copy as well.
func (l *Lineup) Compare(wallet model.Wallet) float64 {
	viewer, wrong := variant.ViewerOf(wallet), 0
	for _, b := range l.bits {
		if viewer.Gets(b.secret) != b.shown {
			wrong++
		}
	}
	l.viewers, l.fewest = l.viewers+1, min(l.fewest, wrong)
	if l.tails[wrong] < MaxChance {
		l.close = append(l.close, Match{Wallet: wallet, Chance: l.tails[wrong], BitsWrong: wrong})
	}
	return l.tails[wrong]
}

// Verdict decides after all viewers are compared. Window is the playing time of one bit, and files is how many the copy
// may be compared with.
func (l *Lineup) Verdict(window time.Duration, files int) Verdict {
	changes := changesOf(l.windows)
	tries := float64(max(1, l.viewers) * files * changes.searches())
	v := Verdict{Matches: []Match{}, Viewers: l.viewers, BitsShown: len(l.windows), BitsRead: len(l.bits),
		BitsNeeded: int(math.Log2(tries/MaxChance)) + 1, Notes: changes.notes()}

	for _, m := range l.close {
		m.Chance *= tries
		if m.Chance < MaxChance {
			v.Matches = append(v.Matches, m)
		}
	}
	slices.SortStableFunc(v.Matches, func(a, b Match) int { return cmp.Compare(a.BitsWrong, b.BitsWrong) })
	if len(v.Matches) == 0 {
		v.Reason, v.Detail = l.whyNobody(v, window)
	}
	return v
}

const restoreSpeed = "If it plays at a speed that the player's menu does not have, restore the normal speed, and trace it again"

func (l *Lineup) whyNobody(v Verdict, window time.Duration) (reason, detail string) {
	seconds := func(bits int) int { return int(math.Round(float64(bits) * window.Seconds())) }
	hasLostTooMany := v.BitsShown >= v.BitsNeeded && v.BitsRead < v.BitsNeeded
	// A clean copy from one viewer is readable almost everywhere. An average of two has gaps where they differ, and
	// misread gaps can keep both viewers from matching.
	isAverage := l.isClean() && 5*(v.BitsShown-v.BitsRead) > v.BitsShown
	switch {
	case v.BitsShown == 0:
		return AnotherVideo, "the copy was not found in this video: check that it is not of another one. " +
			"If the picture is small or tilted in it, crop and straighten it. " + restoreSpeed
	case v.isMostlyUnread() && l.isClean():
		return NoMark, "the copy looks like this video, but lacks its mark: it may come from your original, or from another video " +
			"that looks alike, or be mixed from several copies. " + restoreSpeed
	case v.isMostlyUnread() || hasLostTooMany:
		return TooDamaged, fmt.Sprintf("the mark is readable in %d of the copy's %d seconds, and %d are needed. "+
			"It is too damaged, or the average of two copies: look for a better or a longer one. %s",
			seconds(v.BitsRead), seconds(v.BitsShown), seconds(v.BitsNeeded), restoreSpeed)
	case v.BitsRead < v.BitsNeeded:
		return TooShort, fmt.Sprintf("the copy shows %d seconds of the video, and at least %d are needed: look for more of it",
			seconds(v.BitsShown), seconds(v.BitsNeeded))
	case l.tails[l.fewest]*float64(v.Viewers) < promising && v.Viewers > 0:
		return TooShort, "the mark has errors, as when two viewers splice their copies: a longer copy is needed to be sure"
	case isAverage && v.Viewers > 0:
		return TooShort, "the mark has gaps, as when two viewers average their copies: a longer copy is needed to be sure"
	}
	return NoViewer, "the mark is that of no recorded viewer: the copy may come from a preview, a download by your team or an erased wallet. " +
		"If several viewers have spliced it, a longer copy may name them"
}

// isClean reports whether the copy is so close to the video that it would have kept a mark.
func (l *Lineup) isClean() bool {
	clean := 0
	for _, w := range l.windows {
		if w.Noise <= cleanNoise {
			clean++
		}
	}
	return 2*clean > len(l.windows)
}
