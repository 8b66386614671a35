package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// forgetTraceWithin is the time limit for telling the origin that a trace is no longer wanted.
const forgetTraceWithin = 5 * time.Second

// trace is the answer of GET /v1/videos/{video}/traces/{trace}.
type trace struct {
	ID, State, Detail string
	Percent, Viewers  int
	BitsRead          int `json:"bits_read"`
	Notes             []string
	Matches           []traceMatch
}

// traceMatch is a wallet that a copy came from.
type traceMatch struct {
	Wallet, Name, Email, Doubt, Detail string
	Order                              string `json:"order_id"`
	Chance                             float64
	BitsWrong                          int `json:"bits_wrong"`
	History                            []struct {
		Customer, Detail string
		CanTakeBack      bool `json:"can_take_back"`
	}
}

func videoTraceCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{
		Use: "trace VIDEO COPY", Short: "Find the wallet that a leaked copy came from", Args: cobra.ExactArgs(2),
		Long: `Compare a file that you have found with the copies of all viewers of a video. The video
must have been uploaded with --trace. The copy needs two to five minutes of the video.

A wallet is named only if the chance that an innocent viewer matches as well is below one in
a million. Otherwise the command says why it names nobody, and still exits with 0.
It adds a buyer's name only if nothing suggests that somebody else had the wallet, such as
a replaced link or a recovery, and lists the passes that the wallet has or had.
The origin deletes the copy afterwards. Ctrl-C cancels.`,
		Example: "  streamgate video trace hd2k4... found.mp4",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				answer, t, err := traceCopy(cmd.Context(), c, args[0], args[1], newMeter(d.Err))
				switch {
				case err != nil:
					return err
				case api.JSON:
					return kit.PrintJSON(d.Out, answer)
				}
				printTrace(d.Out, t)
				return nil
			})
		}}
}

// traceCopy hands in a copy, and returns the result both as it came and decoded.
func traceCopy(ctx context.Context, c *client.Client, video, path string, m *meter) (answer json.RawMessage, t trace, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, t, err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return nil, t, err
	}
	if !info.Mode().IsRegular() {
		return nil, t, kit.Usagef("%s is not a file", path)
	}
	if err := c.Call(ctx, http.MethodPost, client.Path("/v1/videos/%s/traces", video), map[string]int64{"size_bytes": info.Size()}, &t); err != nil {
		return nil, t, err
	}
	url := client.Path("/v1/videos/%s/traces/%s", video, t.ID)
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), forgetTraceWithin)
		defer cancel()
		_ = c.Call(ctx, http.MethodDelete, url, nil, nil) // if that fails, the trace ends by itself
	}()
	err = c.SendCopy(ctx, url, file, info.Size(), func(done int64) { m.at("sent", done, info.Size()) })
	if m.end(); err != nil {
		return nil, t, err
	}
	return awaitTrace(ctx, c, url, m)
}

func awaitTrace(ctx context.Context, c *client.Client, url string, m *meter) (answer json.RawMessage, t trace, err error) {
	defer m.newLine()
	tick := time.NewTicker(progressPoll)
	defer tick.Stop()
	for answered := time.Now(); ; {
		if err = c.Call(ctx, http.MethodGet, url, nil, &answer); err == nil {
			answered, err = time.Now(), json.Unmarshal(answer, &t)
		}
		switch {
		case err != nil && (fault.KindOf(err) != fault.Unavailable || time.Since(answered) > maxSilence):
			return nil, t, err
		case t.State == "failed":
			return nil, t, errors.New("the copy was not traced: " + t.Detail)
		case t.State == "done":
			return answer, t, nil
		}
		m.stage(t.State, fmt.Sprintf("%s: %d %%", t.State, t.Percent), false)
		select {
		case <-ctx.Done():
			return nil, t, ctx.Err()
		case <-tick.C:
		}
	}
}

func printTrace(w io.Writer, t trace) {
	if len(t.Matches) == 0 {
		fmt.Fprintf(w, "Nobody is named: %s.\n", kit.Printable(t.Detail))
	}
	for _, m := range t.Matches {
		printTraceMatch(w, t, m)
	}
	for _, note := range t.Notes {
		fmt.Fprintln(w, kit.Printable(note))
	}
}

func printTraceMatch(w io.Writer, t trace, m traceMatch) {
	line := func(name, text string) {
		if text != "" {
			fmt.Fprintf(w, "%-7s %s\n", name, kit.Printable(text))
		}
	}

	line("wallet", m.Wallet)
	line("name", m.Name)
	line("email", m.Email)
	line("order", m.Order)
	if m.Doubt != "" {
		line("owner", "not known: the wallet may not be a buyer's")
	}
	line("bits", fmt.Sprintf("%d read, %d wrong", t.BitsRead, m.BitsWrong))
	line("chance", fmt.Sprintf("%.1e that an innocent viewer matches as well (%d compared)", m.Chance, t.Viewers))
	line("note", m.Detail)

	for _, pass := range m.History {
		next := "streamgate customer show " + pass.Customer
		if pass.CanTakeBack {
			next += "; take it back with streamgate passes take-back"
		}
		line("pass", pass.Detail)
		line("", next)
	}
	fmt.Fprintln(w)
}
