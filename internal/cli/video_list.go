package cli

import (
	"encoding/json"
	"fmt"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func videoListCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "list", Short: "List and search the videos", Args: cobra.NoArgs,
		Long: `List the videos, newest first. --search finds words of the title and the description, as
you begin to type them. It ignores accents and the case of letters, and forgives a typo.`,
		Example: `  streamgate video list
  streamgate video list --search 'launching boat'
  streamgate video list --state published --order title
  streamgate video list --limit 10 --json`}
	params := url.Values{}
	for _, f := range []struct{ flag, param, usage string }{
		{"search", "q", "only videos with these `WORDS`"},
		{"state", "state", "only videos in this `STATE`, such as published or failed"},
		{"series", "series", "only videos of this `SERIES`"},
		{"external-id", "external_id", "only videos with this `ID` of your own"},
		{"order", "order", "`ORDER`: newest, oldest, title or updated"},
	} {
		cmd.Flags().Var(kit.Param(params, f.param), f.flag, f.usage)
	}
	meant := func(page map[string]json.RawMessage, next url.Values) error {
		var words string
		if raw, ok := page["did_you_mean"]; ok && !next.Has("page_token") {
			if err := json.Unmarshal(raw, &words); err != nil {
				return err
			}
			fmt.Fprintf(d.Err, "no video has these words; found those for: %s\n", kit.Printable(words))
		}
		return nil
	}
	return kit.ListCmdWith(api, cmd, client.Query{Path: "/v1/videos", Name: "videos", Params: params, Page: meant}, "id", "state", "title", "reason")
}
