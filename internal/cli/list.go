package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func limitFlag(cmd *cobra.Command, limit *int) {
	cmd.Flags().IntVar(limit, "limit", 0, "`NUMBER` of entries to list (default: all)")
}

func checkLimit(cmd *cobra.Command, limit int) error {
	if limit < 0 || limit == 0 && cmd.Flags().Changed("limit") {
		return usagef("--limit %d: want at least 1", limit)
	}
	return nil
}

// listCmd makes cmd fetch all pages of a list from the API and print it. The arguments replace
// each %s of path.
func listCmd(d Deps, api *apiFlags, cmd *cobra.Command, path, name string, columns ...string) *cobra.Command {
	return listCmdWith(d, api, cmd, client.Query{Path: path, Name: name}, columns...)
}

// listCmdWith is listCmd for a list with parameters, which flags may set until the command runs.
func listCmdWith(d Deps, api *apiFlags, cmd *cobra.Command, q client.Query, columns ...string) *cobra.Command {
	var limit int
	limitFlag(cmd, &limit)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := checkLimit(cmd, limit); err != nil {
			return err
		}
		return withAPI(api, func(c *client.Client) error {
			q.Path, q.Limit = client.Path(q.Path, args...), limit
			all, err := client.All[map[string]any](cmd.Context(), c, q)
			if err != nil {
				return err
			}
			if api.json {
				err = printJSON(d.Out, asPage(q.Name, all))
			} else {
				err = printTable(d.Out, all.Entries, columns)
			}
			if err != nil {
				return err
			}
			return checkComplete(d.Err, all)
		})
	}
	return cmd
}

// asPage returns a list as the API would send it in one page.
func asPage[T any](name string, all client.List[T]) map[string]any {
	out := map[string]any{name: all.Entries}
	if all.Next != "" {
		out["next_page_token"] = all.Next
	}
	if len(all.Missing) > 0 {
		out["missing"] = all.Missing
	}
	if len(all.Truncated) > 0 {
		out["truncated"] = all.Truncated
	}
	return out
}

// checkComplete writes a note to w if --limit cut the list. It returns an error if entries of some
// nodes are missing.
func checkComplete[T any](w io.Writer, all client.List[T]) error {
	if all.Next != "" {
		fmt.Fprintf(w, "there are more than %d entries: raise --limit or leave it out\n", len(all.Entries))
	}
	if all.Complete() {
		return nil
	}
	var what []string
	if len(all.Missing) > 0 {
		what = append(what, "no answer from "+strings.Join(all.Missing, ", "))
	}
	if len(all.Truncated) > 0 {
		what = append(what, "cut short by "+strings.Join(all.Truncated, ", "))
	}
	return fault.New("internal/cli.checkComplete", fault.Unavailable, "the list is incomplete: %s", strings.Join(what, "; "))
}

// removeCmd makes a command that deletes one thing. The arguments replace each %s of path.
func removeCmd(api *apiFlags, use, short, example, path string) *cobra.Command {
	return &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(strings.Count(path, "%s")), Example: example,
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAPI(api, func(c *client.Client) error {
				return c.Call(cmd.Context(), "DELETE", client.Path(path, args...), nil, nil)
			})
		}}
}
