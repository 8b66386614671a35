package cli

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func eventCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "event", Short: "Show who was admitted, refused or cut off, and what happened to videos",
		Example: "  streamgate event list --type access.denied,access.revoked --limit 20\n  streamgate event follow"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(eventListCmd(d, api), eventFollowCmd(d, api), eventEraseCmd(d, api))
	return parent
}

// eventFlags adds the filters of events to a command. The flags set the returned parameters.
func eventFlags(cmd *cobra.Command) url.Values {
	params := url.Values{}
	for name, usage := range map[string]string{
		"type": "only these `TYPES`, such as access.denied,access.revoked", "video": "only this `VIDEO`", "wallet": "only this `WALLET`",
		"since": "only events after this `TIME`, such as 2026-01-31T12:00:00Z",
	} {
		cmd.Flags().Var(kit.Param(params, name), name, usage)
	}
	return params
}

func eventListCmd(d Deps, api *kit.API) *cobra.Command {
	var limit int
	cmd := &cobra.Command{Use: "list", Short: "List the events of the last 30 days, newest first", Args: cobra.NoArgs,
		Example: "  streamgate event list --limit 20\n  streamgate event list --wallet 0xf39F...2266 --json"}
	kit.LimitFlag(cmd, &limit)
	filters := eventFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := kit.CheckLimit(cmd, limit); err != nil {
			return err
		}
		return api.With(func(c *client.Client) error {
			all, err := client.All[model.Event](cmd.Context(), c, client.Query{Path: "/v1/events", Name: "events", Params: filters, Limit: limit})
			if err != nil {
				return err
			}
			if api.JSON {
				err = kit.PrintJSON(d.Out, kit.AsPage("events", all))
			}
			for i := 0; i < len(all.Entries) && !api.JSON && err == nil; i++ {
				err = printEvent(d.Out, all.Entries[i])
			}
			if err != nil {
				return err
			}
			return kit.CheckComplete(d.Err, all)
		})
	}
	return cmd
}

func eventFollowCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "follow", Short: "Show events as they happen, until Ctrl-C", Args: cobra.NoArgs,
		Example: "  streamgate event follow\n  streamgate event follow --type access.revoked --json"}
	filters := eventFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return api.With(func(c *client.Client) error {
			body, err := c.Stream(cmd.Context(), "/v1/events?"+filters.Encode())
			if err != nil {
				return err
			}
			defer body.Close()
			lines := bufio.NewScanner(body)
			for lines.Scan() {
				raw, is := strings.CutPrefix(lines.Text(), "data: ")
				var e model.Event
				if !is || json.Unmarshal([]byte(raw), &e) != nil || e.ID == "" {
					continue
				}
				if api.JSON {
					_, err = fmt.Fprintln(d.Out, raw)
				} else {
					err = printEvent(d.Out, e)
				}
				if err != nil {
					return err
				}
			}
			if cmd.Context().Err() != nil {
				return nil
			}
			return lines.Err()
		})
	}
	return cmd
}

// printEvent prints an event in one line.
func printEvent(w io.Writer, e model.Event) error {
	var why struct {
		Sentence string `json:"sentence"`
		Reason   string `json:"reason"`
	}
	_ = json.Unmarshal(e.Data, &why) // both are empty for other events
	line := fmt.Sprintf("%s  %-17s  %s", e.Time.Local().Format(time.DateTime), e.Type, title.Short(kit.Printable(e.Title), kit.TitleWidth))
	if !e.Wallet.IsZero() {
		line += "  " + evm.Checksum(e.Wallet)
	}
	if e.Type == model.PassFailed {
		line += "  " + failedStep(e)
	}
	if text := why.Sentence + why.Reason; text != "" {
		line += "  " + kit.Printable(text)
	}
	_, err := fmt.Fprintln(w, line)
	return err
}

// failedStep names the step of an event pass.failed, and its collection or pass.
func failedStep(e model.Event) string {
	var data model.PassData
	_ = json.Unmarshal(e.Data, &data) // damaged data must not end the list
	text := data.Step + " " + evm.Checksum(data.Contract)
	if data.Token != "" {
		text += " token " + data.Token
	}
	return kit.Printable(text)
}
