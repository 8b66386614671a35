package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// reconnectEvery is how often the encoder tries to reach the origin.
const reconnectEvery = 500 * time.Millisecond

// show is a live show in place of the video.
type show struct {
	stop    context.CancelFunc
	feeding sync.WaitGroup
	hashes  sync.Map // of the segments that viewers have fetched, by number
}

// goLive starts a show, and an encoder that reconnects until close.
func (n *nodes) goLive(ctx context.Context) error {
	created, err := n.NewShow(ctx, n.gate())
	if err != nil {
		return err
	}
	camera := harness.Camera("320x180", "-vf", "noise=alls=40:allf=t", "-b:v", "1M", "-rw_timeout", "3000000")
	encoder, err := harness.StartEncoder(filepath.Join(n.Logs, "encoder.log"), created.RTMP, camera...)
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	n.video, n.show = created.ID, &show{stop: stop}
	n.show.feeding.Go(func() {
		defer encoder.Kill()
		for sleep(ctx, reconnectEvery) == nil {
			_ = encoder.Start() // without it, holders get no parts, which is a violation
		}
	})
	_, err = n.AwaitShow(ctx, n.video, model.ShowLive, 8)
	return err
}

// relay returns the edge that gets the show's parts for the others.
func (n *nodes) relay() string {
	var edges []model.Node
	for _, name := range edgeNames() {
		edges = append(edges, model.Node{Name: model.NodeName(name), Roles: []model.Role{model.EdgeRole}})
	}
	first, _ := placement.Owner(edges, model.EdgeRole, string(n.video))
	return string(first.Name)
}

// withFaultOf also kills, freezes or restarts a node, by the seed, unless the schedule does so already.
func (s schedule) withFaultOf(node string) schedule {
	if slices.ContainsFunc(s.Actions, func(a action) bool { return a.Kind.hurts() && slices.Contains(a.A, node) }) {
		return s
	}

	faults := []action{{Kind: kill, For: 3 * time.Second}, {Kind: freeze, For: 5 * time.Second}, {Kind: restart}}
	fault := faults[uint64(s.Seed)%uint64(len(faults))]
	fault.At, fault.A = time.Second, []string{node}

	s.Actions = append(slices.Clone(s.Actions), fault)
	slices.SortStableFunc(s.Actions, func(a, b action) int { return cmp.Compare(a.At, b.At) })
	return s
}

func (s *show) close() {
	s.stop()
	s.feeding.Wait()
}

// newest returns the newest key, or the part that does not exist yet. So a holder counts as served only if the show
// goes on, and a seller is nearly always in a blocked request.
func (v *player) newest(ctx context.Context, what string) (string, error) {
	head, err := v.client.Head(ctx, v.session(), viewer.Head{})
	if what == keyBytes {
		return head.Key, err
	}
	return viewer.PartFile(head.Next), err
}

// replay fetches the listed segments at every edge. Each segment must be what it was before and elsewhere.
func (w world) replay(ctx context.Context) (out []violation) {
	h, _ := w.chain.truth.head()
	for _, v := range w.crowd.viewers {
		if v.wallet != h.owners[0] {
			continue
		}
		err := wait.For(ctx, "the latest segments play", func(ctx context.Context) error { return w.nodes.show.replay(ctx, v) })
		if err != nil {
			out = append(out, violation{time.Now(), fmt.Sprintf("%s: %v", w.edge(v.edge), err)})
		}
	}
	return out
}

func (s *show) replay(ctx context.Context, v *player) error {
	session := v.session()
	list, err := v.client.Playlist(ctx, session)
	if err != nil {
		return err
	}
	for _, segment := range list.Segments {
		sealed, err := v.client.Fetch(ctx, session.URL(segment.Path))
		if viewer.Status(err) == http.StatusNotFound {
			return errors.Join(wait.ErrPermanent, err)
		} else if err != nil {
			return err
		}
		hash := sha256.Sum256(sealed)
		if first, _ := s.hashes.LoadOrStore(segment.Number, hash); first != hash {
			return fmt.Errorf("%w: segment %d has changed", wait.ErrPermanent, segment.Number)
		}
	}
	_, err = v.client.Play(ctx, session, list.Segments[len(list.Segments)-1]) // only one, because keys are paced
	return err
}
