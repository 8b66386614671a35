package kit

import (
	"fmt"
	"io"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// LimitFlag adds --limit to a command.
func LimitFlag(cmd *cobra.Command, limit *int) {
	cmd.Flags().IntVar(limit, "limit", 0, "`NUMBER` of entries to list (default: all)")
}

// CheckLimit refuses a --limit below 1.
func CheckLimit(cmd *cobra.Command, limit int) error {
	if limit < 0 || (limit == 0 && cmd.Flags().Changed("limit")) {
		return Usagef("--limit %d: want at least 1", limit)
	}
	return nil
}

// ListCmd makes cmd fetch all pages of a list from the API and print it. The arguments replace
// each %s of path.
func ListCmd(api *API, cmd *cobra.Command, path, name string, columns ...string) *cobra.Command {
	return ListCmdWith(api, cmd, client.Query{Path: path, Name: name}, columns...)
}

// ListCmdWith is ListCmd for a list with parameters, which flags may set until the command runs.
func ListCmdWith(api *API, cmd *cobra.Command, q client.Query, columns ...string) *cobra.Command {
	var limit int
	LimitFlag(cmd, &limit)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := CheckLimit(cmd, limit); err != nil {
			return err
		}
		return api.With(func(c *client.Client) error {
			q.Path, q.Limit = client.Path(q.Path, args...), limit
			all, err := client.All[map[string]any](cmd.Context(), c, q)
			if err != nil {
				return err
			}
			if api.JSON {
				err = PrintJSON(api.Out, AsPage(q.Name, all))
			} else {
				err = PrintTable(api.Out, all.Entries, columns)
			}
			if err != nil {
				return err
			}
			return CheckComplete(api.Err, all)
		})
	}
	return cmd
}

// AsPage returns a list as the API would send it in one page.
func AsPage[T any](name string, all client.List[T]) map[string]any {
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

// CheckComplete writes a note to w if --limit cut the list. It returns an error if entries of some
// nodes are missing.
func CheckComplete[T any](w io.Writer, all client.List[T]) error {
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
	return fault.New("internal/cli/kit.checkComplete", fault.Unavailable, "the list is incomplete: %s", strings.Join(what, "; "))
}

// RemoveCmd makes a command that deletes one thing. The arguments replace each %s of path.
func RemoveCmd(api *API, use, short, example, path string) *cobra.Command {
	return &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(strings.Count(path, "%s")), Example: example,
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.Call(cmd.Context(), "DELETE", client.Path(path, args...), nil, nil)
		}}
}

// Param returns a flag whose value becomes a parameter of a request.
func Param(params url.Values, name string) pflag.Value { return paramFlag{params, name} }

type paramFlag struct {
	params url.Values
	name   string
}

// String returns the value.
func (f paramFlag) String() string { return f.params.Get(f.name) }

// Set sets the parameter.
func (f paramFlag) Set(value string) error { f.params.Set(f.name, value); return nil }

// Type names the value in the usage.
func (f paramFlag) Type() string { return "string" }
