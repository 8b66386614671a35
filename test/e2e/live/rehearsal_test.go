package live

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// forEver is more red seconds than any test lasts.
const forEver = 9999

func tomorrow() string { return time.Now().Add(24 * time.Hour).Format(time.RFC3339) }

// run runs a command of the program, and fails the test unless it succeeds.
func (s *stage) run(args ...string) {
	s.t.Helper()
	_, _, err := s.CLI().Run(s.t.Context(), args...)
	noError(s.t, err)
}

// tryCreate returns the same cluster with a public show that `live create` has made with some flags.
func (s *stage) tryCreate(flags ...string) (*stage, error) {
	gate := filepath.Join(s.t.TempDir(), "gate.json")
	noError(s.t, os.WriteFile(gate, []byte(`{"public":true}`), 0o600))
	next := &stage{Deployment: s.Deployment, t: s.t, origin: s.origin, edge: s.edge}
	args := append([]string{"live", "create", "Concert", "--gate", gate, "--json"}, flags...)
	return next, s.CLI().JSON(s.t.Context(), &next.show, args...)
}

func (s *stage) create(flags ...string) *stage {
	s.t.Helper()
	next, err := s.tryCreate(flags...)
	noError(s.t, err)
	return next
}

func (s *stage) sendColours(size string, redSeconds int, more ...string) *harness.Process {
	return harness.Encoder(s.t, s.show.RTMP, harness.RedThenGreen(size, redSeconds, more...)...)
}

func (s *stage) rehearses(seconds float64) model.ShowStatus {
	s.t.Helper()
	status, err := s.AwaitRehearsal(s.t.Context(), s.show.ID, seconds)
	noError(s.t, err)
	if status.State != model.ShowWaiting || status.Seconds != 0 {
		s.t.Fatalf("during the rehearsal: %+v", status)
	}
	return status
}

// viewersWait checks that the link leads to the waiting room, and that no session plays.
func (s *stage) viewersWait() {
	s.t.Helper()
	wait.Eventually(s.t, "the waiting room is open", func(ctx context.Context) error {
		facts, err := s.Viewer().Fetch(ctx, s.edge.Base+"/v1/videos/"+string(s.show.ID))
		if err == nil && !bytes.Contains(facts, []byte(`"upcoming"`)) {
			err = fmt.Errorf("%w: %s", wait.ErrPermanent, facts)
		}
		return err
	})
	if session, err := s.Viewer().Open(s.t.Context(), s.edge.Base, "", string(s.show.ID)); err == nil {
		s.t.Errorf("a viewer has a session: %+v", session)
	}
}

// onlyGreen checks that an address plays, and has no frame of a rehearsal. It returns the number of frames.
func (s *stage) onlyGreen(url string, options ...string) int {
	s.t.Helper()
	red, green, err := harness.CountColours(s.t.Context(), url, options...)
	noError(s.t, err)
	if red > 0 || green == 0 {
		s.t.Errorf("%s has %d frames of the rehearsal and %d of the show", url, red, green)
	}
	return green
}

// endsWithoutRehearsal ends the show, and checks every frame of its recording.
func (s *stage) endsWithoutRehearsal() model.ShowStatus {
	s.t.Helper()
	session := s.open("")
	ended := s.live("end")
	s.awaitText(session, "master.m3u8", "index.m3u8")
	if frames := s.onlyGreen(session.HLS); frames != int(math.Round(25*ended.Seconds)) {
		s.t.Errorf("the recording of %v s has %d frames", ended.Seconds, frames)
	}
	return ended
}

// previewed is the first segment of a preview, with what leads to it.
type previewed struct {
	browser viewer.Client
	session harness.Session
	cid     cid.Cid
	key     []byte
	red     int // frames
}

func (s *stage) preview() (p previewed) {
	s.t.Helper()
	ctx := s.t.Context()
	var err error
	p.browser, p.session, err = s.Preview(ctx, s.edge.Base, s.show.ID)
	noError(s.t, err)
	list, err := p.browser.Playlist(ctx, p.session)
	noError(s.t, err)
	init, initErr := p.browser.Fetch(ctx, p.session.URL("source/init.mp4"))
	plain, playErr := p.browser.Play(ctx, p.session, list.Segments[0])
	sealed, getErr := p.browser.Get(ctx, p.session.URL("source/0.m4s"))
	p.key, err = p.browser.Fetch(ctx, p.session.URL("key/0"))
	noError(s.t, initErr, playErr, getErr, err)
	p.cid, err = cid.Decode(strings.Trim(sealed.Header.Get("Etag"), `"`))
	file := filepath.Join(s.t.TempDir(), "preview.mp4")
	noError(s.t, err, os.WriteFile(file, append(init, plain...), 0o600))
	p.red, _, err = harness.CountColours(ctx, file)
	noError(s.t, err)
	return p
}

// isNotPublic checks that no gateway and no CDN gets a segment of a rehearsal, and no viewer its preview.
func (s *stage) isNotPublic(p previewed) {
	s.t.Helper()
	urls := []string{fmt.Sprintf("%s/segments/%s/source/0/%s.m4s", s.edge.Base, s.show.ID, p.cid),
		p.session.HLS, p.session.URL("key/0"), p.session.URL("source/0.m4s")}
	for _, n := range s.Nodes {
		urls = append(urls, fmt.Sprintf("%s/ipfs/%s?format=raw", n.Base, p.cid))
	}
	for _, url := range urls {
		if a, err := s.Get(s.t.Context(), url); err != nil || a.Status == 200 {
			s.t.Errorf("%s: %d, %v", url, a.Status, err)
		}
	}
}

// awaitSilence waits until the status says that the encoder has sent nothing for some seconds.
func (s *stage) awaitSilence(seconds int) {
	s.t.Helper()
	silence := regexp.MustCompile(`nothing has arrived from the encoder for (\d+)s`)
	wait.Until(s.t, "the status names the stall", func() bool {
		status, _ := s.CallShows(s.t.Context(), "GET", "/"+string(s.show.ID), nil)
		found := silence.FindStringSubmatch(strings.Join(status.Warnings, "\n"))
		if found == nil {
			return false
		}
		n, _ := strconv.Atoi(found[1])
		return n >= seconds
	})
}

func TestASoundCheckNeitherEndsTheShowNorFixesItsFormat(t *testing.T) {
	cluster := newStage(t, func(s *stage) {
		s.origin.Config.Origin.Live.Reconnect, s.origin.Config.Origin.Live.MaxLength = time.Second, 5*time.Second
	})
	s := cluster.create("--publish-at", tomorrow())
	check := s.sendColours("128x128", forEver, "-an")
	s.rehearses(8) // longer than a show may be
	check.Kill()

	// Another show runs and exceeds the same pause limit meanwhile.
	cluster.send(tiny, "-t", "3")
	cluster.explains("the encoder did not return within 1s")
	status := s.live("show")
	if status.State != model.ShowWaiting || status.Refusal != nil || status.Rehearsal == nil || status.Rehearsal.Running {
		t.Fatalf("after the sound check: %+v", status)
	}
	s.viewersWait()
	if p := s.preview(); p.red == 0 {
		t.Error("the team cannot play the sound check back")
	}

	// The creator moves the start to a time that comes by itself.
	s.run("video", "set", string(s.show.ID), "--publish-at", time.Now().Add(2*time.Second).Format(time.RFC3339))
	wait.Until(t, "the start time has come", func() bool { return s.live("show").PublishAt.IsZero() })
	s.viewersWait()
	s.sendColours(tiny, 0, "-t", "4")
	s.await(model.ShowEnded, 3.9)
	if frames := s.onlyGreen(s.open("").HLS); frames != 100 {
		t.Errorf("the recording has %d frames", frames)
	}
	all := s.transcoded().Manifest.Renditions
	hasSound := slices.ContainsFunc(all, func(r model.RenditionContent) bool { return r.Kind == model.AudioRendition })
	if !hasSound || all[0].Width != 160 {
		t.Errorf("the recording has the format of the sound check: %+v", all)
	}
}

func TestAConnectedEncoderGoesLiveWithoutItsRehearsal(t *testing.T) {
	cluster := newStage(t, func(s *stage) {
		for _, n := range s.Nodes {
			n.Config.Gateway.Enabled, n.Config.Edge.SegmentURL = true, "https://cdn.example"
		}
		s.origin.Config.Origin.Workers = 0 // so the recording stays
	})
	s := cluster.create("--publish-at", tomorrow())
	encoder := s.sendColours(tiny, 3)
	s.rehearses(4)
	rehearsal := s.preview()
	if rehearsal.red != 50 {
		t.Errorf("the preview begins with %d red frames", rehearsal.red)
	}
	s.viewersWait()
	s.isNotPublic(rehearsal)

	s.live("start")
	s.await(model.ShowLive, 4)
	noError(t, encoder.Crashed())
	session := s.open("")
	s.onlyGreen(session.HLS, "-frames:v", "75")
	s.isNotPublic(rehearsal)
	showKey, err := s.Viewer().Fetch(t.Context(), session.URL("key/0"))
	oldPreviewKey, oldErr := rehearsal.browser.Fetch(t.Context(), rehearsal.session.URL("key/0"))
	noError(t, err, oldErr)
	if bytes.Equal(showKey, rehearsal.key) || !bytes.Equal(oldPreviewKey, rehearsal.key) {
		t.Error("the show and its rehearsal share a key")
	}
	if p := s.preview(); p.red > 0 {
		t.Error("a new preview still plays the rehearsal")
	}

	ended := s.live("end")
	s.awaitText(session, "source/index.m3u8", "https://cdn.example/")
	s.isNotPublic(rehearsal)
	if frames := s.onlyGreen(session.URL("source/live.m3u8")); frames != int(math.Round(25*ended.Seconds)) {
		t.Errorf("the recording of %v s has %d frames", ended.Seconds, frames)
	}
}

func TestWhatAStalledUplinkDeliversAfterTheStartIsStillARehearsal(t *testing.T) {
	s := newStage(t).create("--rehearse")
	encoder := s.sendColours(tiny, 8)
	s.rehearses(2)
	noError(t, encoder.Freeze())
	s.awaitSilence(9)
	stalled := s.preview()
	parts, err := stalled.browser.Fetch(t.Context(), stalled.session.URL("source/parts.m3u8"))
	if err != nil || !bytes.Contains(parts, []byte("interrupted=true")) {
		t.Errorf("the preview is not told of the stall: %s, %v", parts, err)
	}
	s.run("video", "publish", string(s.show.ID))
	noError(t, encoder.Thaw())
	s.await(model.ShowLive, 2)
	s.endsWithoutRehearsal()
}

func TestCancellingTheStartTimeKeepsTheRehearsalOutOfTheRecording(t *testing.T) {
	s := newStage(t).create("--publish-at", tomorrow())
	s.sendColours(tiny, 7)
	s.rehearses(2)
	s.run("video", "unpublish", string(s.show.ID))
	s.rehearses(8)
	s.live("start")
	s.await(model.ShowLive, 2)
	s.endsWithoutRehearsal()
}

func TestARestoredShowRehearsesUntilItIsStarted(t *testing.T) {
	s := newStage(t).create("--publish-at", tomorrow())
	id := string(s.show.ID)
	s.run("video", "delete", id)
	s.run("video", "restore", id)
	s.run("video", "publish", id)
	if !s.live("show").Rehearse {
		t.Error("publishing has ended the rehearsal")
	}

	s.run("video", "unpublish", id)
	if s.live("start").Rehearse {
		t.Error("starting a draft has not ended its rehearsal")
	}
}

func TestAnUnpublishedShowWithoutAStartTimeIsRecorded(t *testing.T) {
	s := newStage(t)
	s.run("video", "unpublish", string(s.show.ID))
	s.sendColours(tiny, 0, "-t", "3")
	s.await(model.ShowInterrupted, 3)
	if session, err := s.Viewer().Open(t.Context(), s.edge.Base, "", string(s.show.ID)); err == nil {
		t.Errorf("a viewer has a session: %+v", session)
	}
	s.live("end")
	s.run("video", "publish", string(s.show.ID))
	if frames := s.onlyGreen(s.open("").HLS); frames != 75 {
		t.Errorf("the recording has %d frames", frames)
	}
}

func TestARehearsalSurvivesARestartOfTheOrigin(t *testing.T) {
	s := newStage(t)
	s.run("live", "set", string(s.show.ID), "--rehearse")
	s.sendColours(tiny, forEver)
	s.rehearses(2)
	s.origin.Kill()
	noError(t, s.Start(t.Context()))
	if status := s.live("show"); status.State != model.ShowWaiting || !status.Rehearse || status.Rehearsal != nil {
		t.Fatalf("after the restart: %+v", status)
	}
	s.viewersWait()
	if log, err := os.ReadFile(s.origin.Log); err != nil || bytes.Contains(log, []byte("does not know")) {
		t.Errorf("the rehearsal has left content behind, or %v", err)
	}
	s.sendColours(tiny, 3)
	s.rehearses(4)
	if p := s.preview(); p.red == 0 {
		t.Error("the team cannot watch the rehearsal")
	}
	s.live("start")
	s.await(model.ShowLive, 2)
	s.endsWithoutRehearsal()
}

func TestAnEncoderMayRehearseForHours(t *testing.T) {
	s := newStage(t).create("--rehearse")
	const fortyMinutes = "2400"
	fast := strings.Fields("-readrate 1000 -f lavfi -i color=red:rate=2:size=" + tiny + " -c:v libx264 -g 4 -t " + fortyMinutes)
	encoder := harness.Encoder(t, s.show.RTMP, fast...)
	wait.Until(t, "the encoder has sent everything", func() bool { return encoder.Crashed() != nil })
	wait.Eventually(t, "a second rehearsal has the last ten minutes", func(context.Context) error {
		status := s.live("show")
		if r := status.Rehearsal; r == nil || r.Running || r.Seconds < 500 || r.Seconds > 601 || status.Refusal != nil {
			return fmt.Errorf("%+v, refusal: %v", r, status.Refusal)
		}
		return nil
	})
}

func TestABandwidthTestIsNotBroadcast(t *testing.T) {
	s := newStage(t)
	sendTest := func() *harness.Process {
		return harness.Encoder(t, s.show.RTMP+"?bandwidthtest=true", harness.RedThenGreen("128x128", forEver)...)
	}
	test := sendTest()
	s.rehearses(4)
	s.explains("the encoder runs a bandwidth test")
	s.viewersWait()

	// The show's encoder does not have to wait for the test, and no test displaces it.
	encoder := s.sendColours(tiny, 0)
	s.await(model.ShowLive, 2)
	wait.Until(t, "the test is disconnected", func() bool { return test.Crashed() != nil })
	s.refused(sendTest(), "another encoder is sending")

	// A test during an interval does not end that interval.
	encoder.Kill()
	before := s.await(model.ShowInterrupted, 2)
	sendTest()
	s.explains("128x128, 25 frames a second")
	if status := s.live("show"); status.Seconds != before.Seconds || status.PauseSecondsLeft == nil {
		t.Errorf("before the test: %+v, during it: %+v", before, status)
	}
	s.endsWithoutRehearsal()
}
