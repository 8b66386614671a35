package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// rolloutPoll is the longest pause between two looks at a rollout. The first ones are shorter, because a commit
	// takes only a moment.
	rolloutPoll = 500 * time.Millisecond
	// originOutage is how long a command waits for an origin that restarts or has died.
	originOutage = 5 * time.Minute
)

// The states in which a rollout rests.
const (
	rolloutDone      = "done"
	rolloutUndone    = "undone"
	rolloutCommitted = "committed"
)

// rollout is an entry of GET /v1/rollouts.
type rollout struct {
	ID         string    `json:"id"`
	Version    string    `json:"version"`
	Strategy   string    `json:"strategy"`
	State      string    `json:"state"`
	Reason     string    `json:"reason,omitempty"`
	FailedNode string    `json:"failed_node,omitempty"`
	Soak       string    `json:"soak"`
	Origin     string    `json:"origin"`
	StartedAt  time.Time `json:"started_at"`
	Since      time.Time `json:"since"`
	Nodes      []struct {
		Name            string    `json:"name"`
		Region          string    `json:"region"`
		Roles           []string  `json:"roles"`
		Step            int       `json:"step"`
		State           string    `json:"state"`
		PreviousVersion string    `json:"previous_version"`
		Since           time.Time `json:"since"`
		Reason          string    `json:"reason,omitempty"`
		Unchecked       string    `json:"unchecked,omitempty"`
	} `json:"nodes"`
}

// nodeReleases is an entry of GET /v1/releases.
type nodeReleases struct {
	Node           string   `json:"node"`
	Roles          []string `json:"roles"`
	StagedUpgrades bool     `json:"staged_upgrades"`
	Running        string   `json:"running"`
	Committed      string   `json:"committed"`
	Staged         []struct {
		Version  string    `json:"version"`
		StagedAt time.Time `json:"staged_at,omitzero"`
		Problem  string    `json:"problem,omitempty"`
	} `json:"staged"`
	Error string `json:"error,omitempty"`
}

func (r rollout) over() bool { return r.State == rolloutUndone || r.State == rolloutCommitted }

// summary is a line with the state and its reason.
func (r rollout) summary() string {
	text := fmt.Sprintf("the %s rollout of %s is %s", r.Strategy, r.Version, r.State)
	if r.Reason != "" {
		text += ": " + r.Reason
	}
	return kit.Printable(text)
}

// awaitRollout follows a rollout and prints how it ends. It fails if the rollout is undone, unless that is the goal.
func awaitRollout(ctx context.Context, d Deps, api *kit.API, c *client.Client, r rollout, goal string) error {
	shown := map[string]string{}
	if goal != rolloutDone { // the states from before an undo or a commit would read as its progress
		printProgress(io.Discard, r, shown)
		delete(shown, "")
	}
	for pause := rolloutPoll / 32; !r.over() && r.State != goal; pause = min(2*pause, rolloutPoll) {
		printProgress(d.Err, r, shown)
		var err error
		if r, err = nextRollout(ctx, d.Err, c, r.ID, pause); err != nil {
			return err
		}
	}
	if err := printRollout(d, api, r); err != nil {
		return err
	}
	if r.State == rolloutUndone && goal != rolloutUndone {
		return errors.New(r.summary())
	}
	return nil
}

// nextRollout reads a rollout after a pause. It retries while the origin is away, which every rollout causes.
func nextRollout(ctx context.Context, log io.Writer, c *client.Client, id string, pause time.Duration) (rollout, error) {
	const again = "follow it with 'streamgate cluster rollout status --wait'"
	for start, told := time.Now(), false; ; pause = min(2*pause, rolloutPoll) {
		select {
		case <-ctx.Done():
			return rollout{}, errors.New("stopped watching; the rollout continues: " + again)
		case <-time.After(pause):
		}
		var r rollout
		err := c.Call(ctx, "GET", client.Path("/v1/rollouts/%s", id), nil, &r)
		switch k := fault.KindOf(err); {
		case err == nil || k != fault.Unavailable && k != fault.Internal && k != fault.TooMany:
			return r, err
		case time.Since(start) > originOutage:
			return r, fmt.Errorf("%w; the rollout continues when the origin is back: %s", err, again)
		case !told && ctx.Err() == nil:
			told = true
			fmt.Fprintln(log, "waiting for the origin")
		}
	}
}

// printProgress prints what has changed. Shown has the last line about each node, and about the rollout.
func printProgress(w io.Writer, r rollout, shown map[string]string) {
	show := func(about, line string) {
		if shown[about] != line {
			shown[about] = line
			fmt.Fprintln(w, time.Now().Format(time.TimeOnly), line)
		}
	}
	show("", r.summary())
	for _, n := range r.Nodes {
		if n.State != "pending" {
			show(n.Name, kit.Printable(n.Name+": "+n.State))
		}
	}
}

func printRollout(d Deps, api *kit.API, r rollout) error {
	if api.JSON {
		return kit.PrintJSON(d.Out, r)
	}
	fmt.Fprintf(d.Out, "%s\n\n", r.summary())
	tw := kit.NewTable(d.Out)
	fmt.Fprintln(tw, "STEP\tNODE\tROLES\tREGION\tFROM\tSTATE")
	for _, n := range r.Nodes {
		state := n.State
		if state == "pending" && (r.State == "undoing" || r.State == rolloutUndone) {
			state = "unchanged"
		}
		if n.Reason != "" {
			state += ": " + n.Reason
		}
		fmt.Fprintf(tw, "%d\t%s\t%s\t%s\t%s\t%s\n", n.Step, n.Name, strings.Join(n.Roles, ","), kit.Printable(n.Region), kit.Printable(n.PreviousVersion), kit.Printable(state))
	}
	if err := tw.Flush(); err != nil {
		return err
	}
	if !r.over() {
		printUnchecked(d.Out, r)
	}
	if r.State == rolloutDone {
		fmt.Fprintln(d.Out, "\nkeep it with 'streamgate cluster rollout commit', or go back with 'streamgate cluster rollout undo'")
	}
	return nil
}

// printUnchecked lists what the trials had no way to check.
func printUnchecked(w io.Writer, r rollout) {
	nodes := map[string][]string{}
	for _, n := range r.Nodes {
		if n.Unchecked != "" {
			nodes[n.Unchecked] = append(nodes[n.Unchecked], n.Name)
		}
	}
	for _, what := range slices.Sorted(maps.Keys(nodes)) {
		fmt.Fprintf(w, "\nnot checked on %s: %s\n", strings.Join(nodes[what], ", "), kit.Printable(what))
	}
}

// printReleases lists what the nodes have, below the outcome of the last rollout if there was one.
func printReleases(w io.Writer, last *rollout, nodes []nodeReleases) error {
	head := "no rollout has run on this origin"
	if last != nil {
		head = last.summary()
	}
	fmt.Fprintf(w, "%s\n\n", head)
	tw := kit.NewTable(w)
	fmt.Fprintln(tw, "NODE\tROLES\tRUNNING\tSTAGED")
	for _, n := range nodes {
		running := n.Running
		if n.Committed != "" && n.Committed != n.Running {
			running += " (not committed)"
		}
		fmt.Fprintf(tw, "%s\t%s\t%s\t%s\n", n.Node, strings.Join(n.Roles, ","), kit.Printable(cmp.Or(running, "-")), kit.Printable(n.staged()))
	}
	return tw.Flush()
}

func (n nodeReleases) staged() string {
	switch {
	case n.Error != "":
		return "no answer: " + n.Error
	case !n.StagedUpgrades:
		return "node.staged_upgrades is off"
	}
	var all []string
	for _, s := range n.Staged {
		switch {
		case s.Problem != "":
			s.Version += " (refused: " + s.Problem + ")"
		case s.StagedAt.IsZero():
			s.Version += " (previous)"
		}
		all = append(all, s.Version)
	}
	return cmp.Or(strings.Join(all, ", "), "-")
}
