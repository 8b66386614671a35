package apimodel

import (
	"slices"
	"testing"
)

// situation is a case that random steps must reach for the test to be worth running.
type situation string

const (
	invitationLapses   situation = "an invitation ends with its maker's authority"
	loginLinkLapses    situation = "a login link ends with its maker's authority"
	uploadLinkLapses   situation = "an upload link ends with its maker's authority"
	nodeCodeLapses     situation = "a node code ends with its maker's authority"
	lapseByDemotion    situation = "a demotion ends a grant"
	lapseThroughKey    situation = "a grant ends although the key that made it is not revoked"
	promotedAgain      situation = "a member whose grants have ended is made an owner"
	removedReturns     situation = "a removed member joins again"
	limitedKey         situation = "a key is refused because its maker has lost access"
	rotation           situation = "a key keeps its powers after a rotation"
	cappedExpiry       situation = "an expiring key asks for a grant that would outlive it"
	webhookNeedsScope  situation = "a webhook is refused for the scopes of its events"
	uploadEndsWithLink situation = "an unfinished upload ends with its link"

	linkSupersedes         situation = "a link's new upload ends its earlier one"
	supersededContinues    situation = "a superseded upload is continued or finished"
	endedWhileWritten      situation = "an upload ends while it is being written"
	deletedWithUpload      situation = "a video is deleted with an upload"
	teamDeletesUpload      situation = "the team deletes another sender's upload"
	transcodingFails       situation = "a file cannot be transcoded"
	killedWhileTranscoding situation = "the origin is killed before a complete file is packaged"
	restartDuringUpload    situation = "a node restarts during an upload"

	newcomerAfterReplacement situation = "a session opens on a video that has an earlier file"
	finishingEarlierFile     situation = "a session has the right to an earlier file"
	newcomerOutsideOldGate   situation = "a viewer whom an earlier file's gate refused opens a session"
	droppedWhileWatched      situation = "an earlier file is dropped while a session has it"
	lostRight                situation = "a session loses its right"
)

var situations = []situation{invitationLapses, loginLinkLapses, uploadLinkLapses, nodeCodeLapses, lapseByDemotion, lapseThroughKey,
	promotedAgain, removedReturns, limitedKey, rotation, cappedExpiry, webhookNeedsScope, uploadEndsWithLink,
	linkSupersedes, supersededContinues, endedWhileWritten, deletedWithUpload, teamDeletesUpload, transcodingFails, killedWhileTranscoding,
	restartDuringUpload, newcomerAfterReplacement, newcomerOutsideOldGate, finishingEarlierFile, droppedWhileWatched, lostRight}

func (w *world) reach(s situation) { w.reached[s]++ }

func (w *world) reachIf(condition bool, s situation) {
	if condition {
		w.reach(s)
	}
}

// generate returns the model after a whole sequence, and the steps in words.
func generate(seed uint64) (w *world, steps []string) {
	w = newWorld(seed)
	for s := range w.sequence(defaultSteps) {
		steps = append(steps, s.text)
	}
	return w, steps
}

func TestDefaultSeedReachesEverySituation(t *testing.T) {
	w, _ := generate(defaultSeed)
	for _, s := range situations {
		if w.reached[s] == 0 {
			t.Errorf("seed %d never reaches %q: choose another defaultSeed", defaultSeed, s)
		}
	}
}

func TestHalfOfTheSeedsReachEachSituation(t *testing.T) {
	const seeds = 12
	runs, total := map[situation]int{}, map[situation]int{}
	for seed := range uint64(seeds) {
		w, _ := generate(seed + 1)
		for s, n := range w.reached {
			runs[s]++
			total[s] += n
		}
	}
	for _, s := range situations {
		t.Logf("%2d seeds, %4d times: %s", runs[s], total[s], s)
		if runs[s] < seeds/2 {
			t.Errorf("only %d of %d seeds reach %q", runs[s], seeds, s)
		}
	}
}

func TestSeedFixesTheSteps(t *testing.T) {
	_, first := generate(7)
	_, again := generate(7)
	_, other := generate(8)
	if !slices.Equal(first, again) {
		t.Error("one seed gave two sequences")
	}
	if slices.Equal(first, other) {
		t.Error("two seeds gave one sequence")
	}
}
