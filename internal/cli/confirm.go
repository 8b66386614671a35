package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// Keyboard returns standard input if a person can answer questions there, and nil in a script.
func Keyboard() io.Reader {
	if term.IsTerminal(int(os.Stdin.Fd())) && term.IsTerminal(int(os.Stderr.Fd())) {
		return os.Stdin
	}
	return nil
}

// prompt asks before a step that gives videos or money away. Scripts are never asked.
type prompt struct {
	d    Deps
	json *bool
	yes  bool
}

// confirming adds --yes to a command. json is its flag for JSON output.
func confirming(d Deps, json *bool, cmd *cobra.Command) *prompt {
	p := &prompt{d: d, json: json}
	cmd.Flags().BoolVarP(&p.yes, "yes", "y", false, "do not ask for confirmation at a terminal")
	return p
}

// isWanted reports whether ask would ask.
func (p *prompt) isWanted() bool { return !p.yes && p.d.Keyboard != nil && !*p.json }

// ask fails unless the person at the terminal agrees.
func (p *prompt) ask(ctx context.Context, statement string) error {
	if !p.isWanted() {
		return nil
	}
	fmt.Fprintf(p.d.Err, "%s\nContinue? [y/N] ", printable(statement))
	answer := make(chan string, 1)
	go func() { // a read of the terminal cannot be interrupted; it ends with the process
		line, _ := bufio.NewReader(p.d.Keyboard).ReadString('\n') // the end of the input means no
		answer <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case said := <-answer:
		if said == "y" || said == "yes" {
			return nil
		}
	}
	return fault.New("internal/cli.ask", fault.Conflict, "not confirmed, so nothing was changed")
}

// gateTarget is the videos whose gate is about to be replaced.
type gateTarget struct {
	Videos []string `json:"videos,omitempty"`
	Series string   `json:"series,omitempty"`
}

// askBeforeOpening asks if a gate would open some videos to more people.
func (p *prompt) askBeforeOpening(ctx context.Context, api *client.Client, gate json.RawMessage, of gateTarget) error {
	if !p.isWanted() || len(gate) == 0 {
		return nil
	}
	in := struct {
		Gate json.RawMessage `json:"gate"`
		gateTarget
	}{gate, of}
	var out struct {
		Opened    int
		Everybody bool
	}
	err := api.Call(ctx, "POST", "/v1/gates:compare", in, &out)
	switch kind := fault.KindOf(err); {
	case err == nil && out.Opened == 0:
		return nil
	case err == nil:
	case kind == fault.Invalid: // the change itself will be refused, with a better message
		return nil
	default: // release 0.4 lacks the route, and test keys may not use it
		return p.ask(ctx, "This may open gated videos to more people. They could not be counted: "+fault.Detail(err))
	}
	whom := "more people"
	if out.Everybody {
		whom = "everybody"
	}
	statement := fmt.Sprintf("This opens %s to %s.", counted(out.Opened, "gated video"), whom)
	if of.Series != "" && out.Everybody {
		statement += " For one free episode, use 'streamgate video set VIDEO --free' instead."
	}
	return p.ask(ctx, statement)
}
