package kit

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/streamgate/streamgate/internal/fault"
)

// Keyboard returns standard input if a person can answer questions there, and nil in a script.
func Keyboard() io.Reader {
	if term.IsTerminal(int(os.Stdin.Fd())) && term.IsTerminal(int(os.Stderr.Fd())) {
		return os.Stdin
	}
	return nil
}

// Prompt asks before a step that gives videos or money away. Scripts are never asked.
type Prompt struct {
	keyboard *bufio.Reader // nil in a script
	cmd      *cobra.Command
	json     *bool
	Yes      bool // asks nothing
}

// Confirming adds --yes to a command. json is its flag for JSON output.
func Confirming(keyboard io.Reader, json *bool, cmd *cobra.Command) *Prompt {
	p := &Prompt{cmd: cmd, json: json}
	if keyboard != nil {
		p.keyboard = bufio.NewReader(keyboard)
	}
	cmd.Flags().BoolVarP(&p.Yes, "yes", "y", false, "do not ask for confirmation at a terminal")
	return p
}

// Confirming adds --yes to a command that calls the origin.
func (a *API) Confirming(cmd *cobra.Command) *Prompt { return Confirming(a.Keyboard, &a.JSON, cmd) }

// Err returns where questions and warnings are printed.
func (p *Prompt) Err() io.Writer { return p.cmd.ErrOrStderr() }

// IsWanted reports whether Ask would ask.
func (p *Prompt) IsWanted() bool { return !p.Yes && p.keyboard != nil && !*p.json }

// Ask prints some lines, and fails unless the person at the terminal agrees.
func (p *Prompt) Ask(ctx context.Context, statements ...string) error {
	if !p.IsWanted() {
		return nil
	}
	for _, line := range statements {
		fmt.Fprintln(p.Err(), Printable(line))
	}

	if agrees, err := p.Agrees(ctx, "Continue?"); agrees || err != nil {
		return err
	}
	return fault.New("internal/cli/kit.ask", fault.Conflict, "not confirmed, so nothing was changed")
}

// Warn is Ask for lines that scripts should get too, on standard error. Without lines it asks nothing.
func (p *Prompt) Warn(ctx context.Context, statements ...string) error {
	if p.IsWanted() && len(statements) > 0 {
		return p.Ask(ctx, statements...)
	}
	for _, line := range statements {
		fmt.Fprintln(p.Err(), Printable(line))
	}
	return nil
}

// Agrees asks for yes or no. Call it only if IsWanted.
func (p *Prompt) Agrees(ctx context.Context, question string) (bool, error) {
	fmt.Fprintf(p.Err(), "%s [y/N] ", Printable(question))
	answer := make(chan string, 1)
	go func() { // a read of the terminal cannot be interrupted; it ends with the process
		line, _ := p.keyboard.ReadString('\n') // the end of the input means no
		answer <- strings.ToLower(strings.TrimSpace(line))
	}()

	select {
	case <-ctx.Done():
		return false, ctx.Err()
	case said := <-answer:
		return said == "y" || said == "yes", nil
	}
}
