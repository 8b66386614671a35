package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

type nodeFacts struct {
	model.Node
	Status    *model.NodeStatus `json:"status"`
	Error     string            `json:"error"`
	AwaySince *time.Time        `json:"away_since"`
}

func (d *site) nodes(ctx context.Context, t *testing.T) map[model.NodeName]nodeFacts {
	t.Helper()
	var list struct {
		Nodes []nodeFacts `json:"nodes"`
	}
	if err := d.Creator(t).Call(ctx, "GET", "/v1/nodes", nil, &list); err != nil {
		t.Fatal(err)
	}
	out := map[model.NodeName]nodeFacts{}
	for _, n := range list.Nodes {
		out[n.Name] = n
	}
	return out
}

func TestClusterStatusShowsTheStateOfEachNode(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	wait.Eventually(t, "all nodes are healthy", func(ctx context.Context) error {
		all := demo.nodes(ctx, t)
		if len(all) != 3 {
			return fmt.Errorf("nodes %v", all)
		}
		for name, n := range all {
			s := n.Status
			if s == nil || !s.Ready || s.Draining || s.ViewNodes != 3 || len(s.Chains) != 1 || s.Chains[0].Head.Number == 0 || s.Chains[0].Age < 0 || s.RSS == 0 || s.DiskFree == 0 || n.Version == "" {
				return fmt.Errorf("%s: %+v %s", name, s, n.Error)
			}
		}
		return nil
	})
	resume := demo.freeze(t, "edge-2")
	frozen := demo.nodes(t.Context(), t)["edge-2"]
	resume()
	if frozen.Name == "" || frozen.Status != nil || frozen.Error == "" {
		t.Errorf("a node without an answer is shown as %+v", frozen)
	}
	if err := demo.Creator(t).Call(t.Context(), "POST", "/v1/nodes/nobody:drain", nil, nil); fault.KindOf(err) != fault.NotFound {
		t.Errorf("draining an unknown node: %v", err)
	}
	wait.Eventually(t, "edge-2 answers again", func(ctx context.Context) error {
		if n := demo.nodes(ctx, t)["edge-2"]; n.Status == nil || !n.Status.Ready {
			return fmt.Errorf("%+v %s", n.Status, n.Error)
		}
		return nil
	})
}

// moves follows a session's event stream until it names another edge.
func (d *site) moves(t *testing.T, s harness.Session) <-chan string {
	t.Helper()
	resp, err := d.HTTP().Get(s.Events)
	if err != nil {
		t.Fatal(err)
	}
	out := make(chan string, 1)
	go func() { // ends with the stream
		defer close(out)
		defer resp.Body.Close()
		lines := bufio.NewScanner(resp.Body)
		for lines.Scan() {
			if lines.Text() == "event: move" && lines.Scan() {
				var m struct{ To string }
				if json.Unmarshal([]byte(strings.TrimPrefix(lines.Text(), "data:")), &m) == nil {
					out <- m.To
					return
				}
			}
		}
	}()
	return out
}

// An edge that is cut off from the cluster keeps serving its viewers, although the others no
// longer see it.
func TestSessionListNamesAMissingEdge(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	resume := demo.freeze(t, "edge-2")
	wait.Eventually(t, "edge-2 is away", func(ctx context.Context) error {
		if n := demo.nodes(ctx, t)["edge-2"]; n.AwaySince == nil || !n.Has(model.EdgeRole) || n.Error == "" {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
	var list struct{ Missing []model.NodeName }
	if err := demo.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+demo.Video+"/sessions", nil, &list); err != nil || !slices.Equal(list.Missing, []model.NodeName{"edge-2"}) {
		t.Errorf("the list of sessions does not name the missing edge: %v, %v", list.Missing, err)
	}
	var one nodeFacts
	if err := demo.Creator(t).Call(t.Context(), "GET", "/v1/nodes/edge-2", nil, &one); err != nil || one.AwaySince == nil {
		t.Errorf("%+v, %v", one, err)
	}
	if err := demo.Creator(t).Call(t.Context(), "POST", "/v1/nodes/edge-2:drain", nil, nil); err != nil {
		t.Errorf("draining a node that is away: %v", err)
	}
	resume()
	wait.Eventually(t, "edge-2 is back, and draining", func(ctx context.Context) error {
		if n := demo.nodes(ctx, t)["edge-2"]; n.Status == nil || n.AwaySince != nil || !n.Status.Draining {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
}

func TestDrainedEdgeMovesItsViewers(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	token := demo.Login(t, demo.Edges[0], alice)
	told := demo.moves(t, s)
	if err := demo.Creator(t).Call(t.Context(), "POST", "/v1/nodes/edge-1:drain", nil, nil); err != nil {
		t.Fatal(err)
	}
	if to := <-told; to != demo.Edges[1] {
		t.Errorf("the page was moved to %q", to)
	}
	stay := *demo.HTTP()
	stay.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	a := send(t, &stay, http.MethodGet, s.HLS)
	if a.Status != http.StatusTemporaryRedirect || a.Header.Get("Location") != demo.elsewhere(s.HLS) {
		t.Errorf("the player got status %d and location %s", a.Status, a.Header.Get("Location"))
	}
	if err := demo.Served(t.Context(), s.HLS); err != nil { // players follow the redirect
		t.Error(err)
	}
	if _, err := demo.Open(t, demo.Edges[0], token, demo.Video); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a new viewer: %v", err)
	}
	if err := demo.Refused(t.Context(), demo.Edges[0]+"/readyz", http.StatusServiceUnavailable, ""); err != nil {
		t.Error(err)
	}
	wait.Eventually(t, "the other nodes know", func(ctx context.Context) error {
		if n := demo.nodes(ctx, t)["edge-1"]; !n.Draining || n.Status == nil || !n.Status.Draining {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
	if err := demo.Creator(t).Call(t.Context(), "POST", "/v1/nodes/edge-1:undrain", nil, nil); err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "the edge accepts viewers", func(ctx context.Context) error { return demo.Served(ctx, demo.Edges[0]+"/readyz") })
}
