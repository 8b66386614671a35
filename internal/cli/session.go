package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

func sessionCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "session", Short: "List sessions and check receipts",
		Example: "  streamgate session list hd2k4...\n  streamgate session verify receipt.json --ca ca.pem"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	list := kit.ListCmd(api, &cobra.Command{Use: "list VIDEO", Short: "List a video's sessions on all edges", Args: cobra.ExactArgs(1),
		Long: `List a video's sessions on all edges. If some edges do not answer, the command
names them on stderr, with --json also in "missing", and exits with code 1.`,
		Example: "  streamgate session list hd2k4..."},
		"/v1/videos/%s/sessions", "sessions", "session", "state", "wallet", "node", "reason")
	parent.AddCommand(list, sessionVerifyCmd(d, api), ifBuilt(d.Replayer != nil, sessionReplayCmd(d, api)))
	return parent
}
