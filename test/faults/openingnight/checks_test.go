package openingnight

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/ethclient"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// checkShutOut checks that no living edge gives a buyer the show, with the old session or a new one.
func (n *night) checkShutOut(b *buyer) {
	ctx, seen, client := n.t.Context(), b.now(), b.client.Patient()
	for _, edge := range n.edges {
		if edge == n.lostEdge {
			continue
		}
		for _, file := range []string{"source/parts.m3u8", seen.newest.Path, seen.newest.Key} {
			answer, err := client.Get(ctx, seen.session.At(edge.Base).URL(file))
			if err != nil || answer.Status != http.StatusForbidden {
				n.t.Errorf("%s answers the refunded viewer's request for %s with %d, %v", edge.Name, file, answer.Status, err)
			}
		}
		if _, err := client.Open(ctx, edge.Base, b.login, b.video); fault.KindOf(err) != fault.Forbidden {
			n.t.Errorf("a new session of the refunded viewer at %s: %v", edge.Name, err)
		}
	}
}

// checkAudience checks that all but the refunded buyer have seen the end, and never lost their right.
func (n *night) checkAudience(screens map[string]screen) {
	last := map[string]int{} // part or segment
	for _, b := range n.simulated {
		last[b.kind()] = max(last[b.kind()], b.now().newest.ID)
	}
	for _, b := range n.simulated {
		seen := b.now()
		switch {
		case b == n.refunded && (seen.sawEnd || seen.newestAt.After(seen.revokedAt.Add(answerWithin))):
			n.t.Errorf("the refunded viewer was revoked at %v, and got a part at %v", seen.revokedAt, seen.newestAt)
		case b == n.refunded:
		case !seen.revokedAt.IsZero():
			n.t.Errorf("%s was revoked at %v", b.order.ID, seen.revokedAt)
		case seen.newest.ID != last[b.kind()]:
			n.t.Errorf("%s has seen the show until %s, and others until %d", b.order.ID, seen.newest.Path, last[b.kind()])
		}
	}
	for engine, s := range screens {
		// The page samples the picture only while the video has data, and a busy browser samples late.
		lastFrame, segmentFrames := n.lastSent[1], int(segmentLength.Seconds())*secondAct.rate
		showsLastSegment := s.Frame.Act == lastFrame.Act && s.Frame.Number > lastFrame.Number-segmentFrames
		if !showsLastSegment || math.Abs(s.Position-n.show.Seconds) > 0.5 {
			n.t.Errorf("%s ends at %.1f s with the frame %+v, want %.1f s and %+v", engine, s.Position, s.Frame, n.show.Seconds, lastFrame)
		}
		if slices.ContainsFunc(s.States, needsTheViewer) || s.Muted {
			n.t.Errorf("%s went through the states %v; muted: %t", engine, s.States, s.Muted)
		}
	}
}

// needsTheViewer reports whether a state of the player is more than a gap in the picture, which the report judges.
func needsTheViewer(state string) bool {
	return !slices.Contains([]string{"active", "suspended", "lost"}, state)
}

// checkOrders checks the studio's list, and that the chain has one pass for each simulated buyer but the refunded one.
func (n *night) checkOrders() {
	states := map[string]int{}
	for token, more := "", true; more; more = token != "" {
		var page struct {
			Orders []order `json:"claim_links"`
			Next   string  `json:"next_page_token"`
		}
		n.call(http.MethodGet, "/v1/passes/"+n.pass+"/claim_links?page_size=200&page_token="+url.QueryEscape(token), nil, &page)
		for _, o := range page.Orders {
			states[o.State]++
		}
		token = page.Next
	}
	if states["claimed"] != *buyers-1 || states["cancelled"] != 1 {
		n.t.Errorf("the orders are %v", states)
	}

	chain, err := ethclient.Dial(n.chain.URL())
	n.must(err)
	defer chain.Close()
	for _, b := range n.simulated {
		balanceOf := bindings.NewAccessPass().PackBalanceOf(common.HexToAddress(b.account.Address))
		out, err := chain.CallContract(n.t.Context(), ethereum.CallMsg{To: new(common.HexToAddress(n.pass)), Data: balanceOf}, nil)
		n.must(err)
		want := int64(1)
		if b == n.refunded {
			want = 0
		}
		if got := common.BytesToHash(out).Big().Int64(); got != want {
			n.t.Errorf("%s has %d passes, want %d", b.order.ID, got, want)
		}
	}
}

// checkAnalytics compares the creator's figures with what the viewers have seen.
func (n *night) checkAnalytics() {
	// The number of viewers is an estimate, with a standard error of 2.3 % at this size.
	const viewersTolerance = 0.1
	var delivered, atLostEdge time.Duration
	wantAccess := model.AccessFigures{Refused: 1, CutOff: 1} // the refunded buyer, who has tried again
	for _, b := range n.simulated {
		if b.now().keptOut { // the origin can leave a dead provider some seconds before the watcher does
			wantAccess.Refused++
			wantAccess.CameBack++
		}
		for edge, watched := range b.now().watched {
			delivered += watched
			if edge == n.lostEdge.Base {
				atLostEdge += watched
			}
		}
	}
	// The dead edge has not reported its last minute. A browser may load a part twice.
	leastSeconds := (delivered - atLostEdge).Seconds()
	mostSeconds := 1.02*delivered.Seconds() + 2*float64(len(n.browsers))*n.show.Seconds

	var got model.Analytics
	n.eventually("the analytics agree", func(ctx context.Context) error {
		if err := pause(ctx, time.Second); err != nil {
			return err
		}
		if err := n.api.Call(ctx, http.MethodGet, "/v1/statistics?video="+string(n.show.ID), nil, &got); err != nil {
			return err
		}
		totals, access, seconds := got.Totals, got.Access, float64(got.Totals.WatchSeconds)
		switch {
		case totals.Plays != uint64(*buyers), math.Abs(float64(totals.Viewers)/float64(*buyers)-1) > viewersTolerance:
			return fmt.Errorf("%+v for %d buyers", totals, *buyers)
		case seconds < leastSeconds, seconds > mostSeconds:
			return fmt.Errorf("%.0f s of watch time, want %.0f to %.0f", seconds, leastSeconds, mostSeconds)
		case access != wantAccess:
			return fmt.Errorf("%+v, want %+v", access, wantAccess)
		}
		return nil
	})
	n.t.Logf("analytics: %+v, %+v; the simulated viewers got %.0f s, %.0f of them from the dead edge",
		got.Totals, got.Access, delivered.Seconds(), atLostEdge.Seconds())
}

// checkRecording plays the transcoded recording with a buyer's pass.
func (n *night) checkRecording() {
	var video model.Video
	n.eventually("the recording is transcoded", func(ctx context.Context) error {
		err := n.api.Call(ctx, http.MethodGet, "/v1/videos/"+string(n.show.ID), nil, &video)
		if err == nil && video.Replaced == nil {
			err = fmt.Errorf("its replacement is %q", video.Replacement)
		}
		return err
	})
	frames, err := decodeFrames(n.t.Context(), n.download(video.Manifest.Renditions[0].Name))
	n.must(err)
	if len(frames) == 0 || frames[0].Act != firstAct.number {
		n.t.Fatalf("the recording begins with %+v", frames[:min(1, len(frames))])
	}
	// The acts have different frame rates, so the recording may repeat or leave out single frames.
	const longestStep = 2
	for i, f := range frames[1:] {
		before := frames[i]
		continues := f.Act == before.Act && f.Number >= before.Number && f.Number <= before.Number+longestStep
		resumes := before.isNear(n.lastSent[0]) && f.isNear(frame{secondAct.number, 0})
		if !continues && !resumes {
			n.t.Errorf("in the recording, %+v follows %+v; the first act ended with %+v", f, before, n.lastSent[0])
		}
	}
	if last := frames[len(frames)-1]; !last.isNear(n.lastSent[1]) {
		n.t.Errorf("the recording ends with %+v, want %+v", last, n.lastSent[1])
	}
	firstActSeconds := float64(n.lastSent[0].Number+1-frames[0].Number) / float64(firstAct.rate)
	seconds := firstActSeconds + float64(n.lastSent[1].Number+1)/float64(secondAct.rate)
	if math.Abs(seconds-n.show.Seconds) > 0.5 {
		n.t.Errorf("the recording has %.2f s of the show's %.2f", seconds, n.show.Seconds)
	}
	n.t.Logf("recording: %d frames, from %+v to %+v, for a show of %.1f s", len(frames), frames[0], frames[len(frames)-1], n.show.Seconds)
}

func (f frame) isNear(other frame) bool {
	return f.Act == other.Act && max(f.Number-other.Number, other.Number-f.Number) <= 1
}

// download saves a rendition of the recording, and returns the file. Edges pace keys, so it takes each from a session of
// another buyer.
func (n *night) download(rendition string) string {
	ctx, client := n.t.Context(), n.Viewer().Patient()
	edge := n.edges[slices.IndexFunc(n.edges, func(e *harness.Node) bool { return e != n.lostEdge })].Base
	holders := slices.DeleteFunc(slices.Clone(n.simulated), func(b *buyer) bool { return b == n.refunded })
	var session viewer.Session
	var list viewer.Playlist
	n.eventually("the edge has the recording", func(ctx context.Context) (err error) {
		if session, err = client.Open(ctx, edge, holders[0].login, string(n.show.ID)); err != nil {
			return err
		}
		text, err := client.Fetch(ctx, session.URL(rendition+"/index.m3u8"))
		if err == nil {
			list, err = viewer.ParsePlaylist(rendition+"/index.m3u8", text)
		}
		return err
	})
	whole, err := client.Fetch(ctx, session.URL(list.Init))
	n.must(err)
	for i, segment := range list.Segments {
		session, err := client.Open(ctx, edge, holders[i%len(holders)].login, string(n.show.ID))
		n.must(err)
		plain, err := client.Play(ctx, session, segment)
		n.must(err)
		whole = append(whole, plain...)
	}
	file := filepath.Join(n.Logs, "recording.mp4")
	n.must(os.WriteFile(file, whole, 0o644))
	return file
}
