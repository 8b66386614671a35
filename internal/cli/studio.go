package cli

import (
	"fmt"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

// loginLink is an answer of POST /v1/login_links.
type loginLink struct {
	URL       string    `json:"url"`
	ExpiresAt time.Time `json:"expires_at"`
}

func studioCmd(d Deps, api *kit.API) *cobra.Command {
	var noBrowser bool
	cmd := &cobra.Command{Use: "studio", Short: "Open the studio in a browser, signed in", Args: cobra.NoArgs,
		Long: `Print a link that signs you in to the studio, and open it if this machine has a desktop. The
link works once, within five minutes. Whoever opens it has full access, so do not send it to
others: invite them with 'streamgate member invite'.`,
		Example: "  streamgate studio\n  streamgate studio --no-browser   # on a server: open the link on your computer",
		RunE: func(cmd *cobra.Command, _ []string) error {
			var out loginLink
			err := api.Call(cmd.Context(), "POST", "/v1/login_links", map[string]any{}, &out)
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			fmt.Fprintf(d.Err, "This link signs you in, once, until %s:\n", out.ExpiresAt.Local().Format("15:04"))
			if !noBrowser && HasDesktop(d.Environ) {
				OpenBrowser(out.URL)
			}
			_, err = fmt.Fprintln(d.Out, out.URL)
			return err
		}}
	cmd.Flags().BoolVar(&noBrowser, "no-browser", false, "only print the link")
	cmd.Flags().BoolVar(&api.JSON, "json", false, "print JSON")
	return cmd
}

// HasDesktop reports whether a browser window can open.
func HasDesktop(environ []string) bool {
	for _, kv := range environ {
		if name, value, _ := strings.Cut(kv, "="); value != "" && (name == "DISPLAY" || name == "WAYLAND_DISPLAY") {
			return true
		}
	}
	return false
}

// OpenBrowser shows a page, if the desktop has a program for that.
func OpenBrowser(url string) {
	if path, err := exec.LookPath("xdg-open"); err == nil {
		cmd := exec.Command(path, url)
		if cmd.Start() == nil {
			go cmd.Wait() // xdg-open hands the URL over and exits
		}
	}
}
