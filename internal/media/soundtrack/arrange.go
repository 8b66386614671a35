package soundtrack

import (
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Arrangement is what becomes of a file's tracks.
type Arrangement struct {
	// Audio has the tracks that are used, in the order of the file. It is never nil.
	Audio []model.AudioSource
	Notes []string
}

// Arrange makes at most limit renditions of the tracks. It fails with Invalid if the choice names a missing track.
func Arrange(tracks []Track, c Choice, limit int) (Arrangement, error) {
	a := Arrangement{Audio: []model.AudioSource{}}
	for _, n := range c.Only {
		if !slices.ContainsFunc(tracks, func(t Track) bool { return t.Index+1 == n }) {
			return a, fault.At("internal/media/soundtrack.Arrange", fault.Invalid, "file",
				"the upload asks for sound track %d, but the file has no such track that can be decoded", n)
		}
	}
	if tracks = a.used(withRoles(tracks), c); len(tracks) == 0 {
		return a, nil
	}
	all := groups(tracks, c)
	first := defaultOf(all)
	all = slices.Concat(all[first:first+1], all[:first], all[first+1:])
	if len(all) > limit {
		a.leaveOut(slices.Concat(all[limit:]...), fmt.Sprintf("a video has up to %d sound tracks", limit))
		all = all[:limit]
	}
	for i := range all {
		all[i] = a.withoutRepeats(all[i])
		a.add(all[i], c)
	}
	if len(all) > 1 {
		a.Audio[0].Default = true
		a.note("Viewers hear one of %d sound tracks, and can switch in the player. The default is %s.", len(all), named(all[0]))
	}
	slices.SortFunc(a.Audio, func(x, y model.AudioSource) int { return x.Index - y.Index })
	return a, nil
}

// InTurns joins tracks of which only one is audible at a time, each at its own level. There must be at least one.
func InTurns(tracks []Track) (joined []model.AudioSource) {
	for i := range tracks {
		setGains(tracks[i : i+1])
		tracks[i].Default = false
		joined = append(joined, tracks[i].AudioSource)
		if i > 0 {
			joined[0].With = append(joined[0].With, tracks[i].Index)
		}
	}
	return joined
}

// Forecast returns the notes for tracks that are not measured yet, and whose upload has made no choice yet.
func Forecast(tracks []Track) []string {
	if len(tracks) < 2 {
		a, _ := Arrange(tracks, Choice{}, 1) // only a choice can fail
		return a.Notes
	}
	result := "viewers hear one at a time"
	if len(groups(withRoles(tracks), Choice{})) == 1 {
		result = "they are mixed"
	}
	return []string{fmt.Sprintf("The file has %d sound tracks. Unless the upload chooses otherwise, %s.", len(tracks), result)}
}

// withRoles returns a copy with the roles that titles give. Beside "Game", "Commentary" is only the microphone.
func withRoles(tracks []Track) []Track {
	out := slices.Clone(tracks)
	if !slices.ContainsFunc(out, func(t Track) bool { return t.Language == "" && aPart.MatchString(t.Title) }) {
		for i, t := range out {
			out[i].Role = t.role()
		}
	}
	return out
}

// used returns the tracks that the upload asks for, or else those with sound.
func (a *Arrangement) used(tracks []Track, c Choice) []Track {
	unused, reason := func(t Track) bool { return !c.Separate && t.below(silence) }, "silent throughout"
	if len(c.Only) > 0 {
		unused, reason = func(t Track) bool { return !slices.Contains(c.Only, t.Index+1) }, "not chosen for this upload"
	}
	kept := slices.DeleteFunc(slices.Clone(tracks), unused)
	if len(kept) == 0 {
		return tracks
	}
	a.leaveOut(slices.DeleteFunc(tracks, func(t Track) bool { return !unused(t) }), reason)
	return kept
}

// withoutRepeats drops the copies that recorders write when all sources go to all tracks.
func (a *Arrangement) withoutRepeats(group []Track) (kept []Track) {
	var copies []Track
	for _, t := range group {
		if slices.ContainsFunc(kept, t.repeats) {
			copies = append(copies, t)
		} else {
			kept = append(kept, t)
		}
	}
	a.leaveOut(copies, "another track has the same sound")
	return kept
}

// defaultOf returns the first group that is audible, flagged as the default and without a role, in this priority.
func defaultOf(all [][]Track) int {
	ranks := make([]int, len(all))
	for i, group := range all {
		for _, wanted := range []func(Track) bool{
			func(t Track) bool { return !t.below(silence) },
			func(t Track) bool { return !t.below(hiss) },
			func(t Track) bool { return t.Default },
			func(t Track) bool { return t.Role == "" },
		} {
			if ranks[i] *= 2; slices.ContainsFunc(group, wanted) {
				ranks[i]++
			}
		}
	}
	return slices.Index(ranks, slices.Max(ranks))
}

// add adds the tracks of one rendition.
func (a *Arrangement) add(group []Track, c Choice) {
	switch lead := &group[0]; {
	case len(group) > 1:
		setGains(group)
		for _, t := range group[1:] {
			lead.With = append(lead.With, t.Index)
		}
		a.note("Sound %s are mixed into one stereo track.", named(group))
	case !lead.standard() || c.Mix && lead.Channels > 2:
		if setGains(group); lead.Channels > 2 {
			a.note("All %d channels of sound %s are mixed to stereo.", lead.Channels, named(group))
		}
	case slices.Contains(lead.speakers(), subwoofer):
		a.note("Sound %s is marked as %s, and becomes stereo without the subwoofer's channel.", named(group), lead.Layout)
	}
	for _, t := range group {
		t.Default = false
		a.Audio = append(a.Audio, t.AudioSource)
	}
}

func (a *Arrangement) leaveOut(tracks []Track, reason string) {
	switch len(tracks) {
	case 0:
	case 1:
		a.note("Sound %s is left out: %s.", named(tracks), reason)
	default:
		a.note("Sound %s are left out: %s.", named(tracks), reason)
	}
}

func (a *Arrangement) note(format string, args ...any) {
	a.Notes = append(a.Notes, fmt.Sprintf(format, args...))
}
