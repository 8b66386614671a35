package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

func siteCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "site", Short: "Set the name, logo, colour and domain of the pages that customers see",
		Example: "  streamgate site set --name 'Ahrens Boatyard' --logo logo.png --accent '#0a7cff'"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	show := &cobra.Command{Use: "show", Short: "Show what is set", Args: cobra.NoArgs, Example: "  streamgate site show",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return api.With(func(c *client.Client) error { return showSite(cmd, d, api, c) })
		}}
	parent.AddCommand(siteSetCmd(d, api), show, sitePreviewCmd(d, api), ifBuilt(d.ChangeDomain != nil, siteDomainCmd(d, api)))
	return parent
}

func siteSetCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "set", Short: "Change the brand", Args: cobra.NoArgs,
		Long: `Change the brand. What you do not name stays. An empty value removes it, and the
operator's site.* setting applies again.`,
		Example: "  streamgate site set --name 'Ahrens Boatyard' --contact hello@yard.example\n  streamgate site set --logo ''"}
	texts := map[string]*string{}
	for flag, usage := range map[string]string{
		"name":             "`NAME` of the site",
		"accent":           "`COLOUR` of buttons, such as '#0a7cff'",
		"about":            "a few `WORDS` for the home page and its link previews",
		"contact":          "email `ADDRESS` or page at which customers reach you",
		"terms-url":        "`URL` of your terms",
		"privacy-url":      "`URL` of your privacy policy",
		"legal-notice-url": "`URL` of your legal notice",

		"purchase-email-text": "your own `TEXT` in the email that confirms a payment by card",
		"link-email-text":     "your own `TEXT` in the emails with claim links that you send",
	} {
		texts[flag] = cmd.Flags().String(flag, "", usage)
	}
	for page, name := range legalPages() {
		cmd.Flags().String(page+"-file", "", "`FILE` with the plain text of your "+name+", which the site shows instead of a link")
		cmd.MarkFlagsMutuallyExclusive(page+"-file", page+"-url")
	}
	logoFile := cmd.Flags().String("logo", "", "PNG, JPEG, WebP or SVG `FILE` of up to 256 KiB")
	sharp := cmd.Flags().Bool("sharp-thumbnails", false,
		"show everybody a sharp frame of each gated video; =false blurs them again")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		changes, changesLogo := map[string]any{}, cmd.Flags().Changed("logo")
		for flag, value := range texts {
			if cmd.Flags().Changed(flag) {
				changes[strings.ReplaceAll(flag, "-", "_")] = *value
			}
		}
		if cmd.Flags().Changed("sharp-thumbnails") {
			changes["sharp_thumbnails"] = *sharp
		}
		if err := readLegalTexts(cmd, changes); err != nil {
			return err
		}
		if len(changes) == 0 && !changesLogo {
			return kit.Usagef("nothing to change: want --name, --logo, --accent, --about, --contact, --terms-url " +
				"or another flag of 'streamgate site set --help'")
		}
		logo, err := readLogo(*logoFile) // first, so that a wrong file changes nothing
		if err != nil {
			return err
		}
		return api.With(func(c *client.Client) (err error) {
			if len(changes) > 0 {
				err = c.Call(cmd.Context(), http.MethodPatch, "/v1/site", changes, nil)
			}
			if err == nil && logo != nil {
				err = c.Send(cmd.Context(), http.MethodPut, "/v1/site/logo", "application/octet-stream", logo, nil)
			} else if err == nil && changesLogo {
				err = c.Call(cmd.Context(), http.MethodDelete, "/v1/site/logo", nil, nil)
			}
			if err != nil {
				return err
			}
			return showSite(cmd, d, api, c)
		})
	}
	return cmd
}

func sitePreviewCmd(d Deps, api *kit.API) *cobra.Command {
	params := url.Values{}
	cmd := &cobra.Command{Use: "preview-email purchase|membership|link", Args: cobra.ExactArgs(1),
		Short:   "Print an email with your own text, as a customer would get it",
		Example: "  streamgate site preview-email link --language de",
		RunE: func(cmd *cobra.Command, args []string) error {
			var email map[string]any
			path := client.Path("/v1/site/emails/%s", args[0]) + "?" + params.Encode()
			if err := api.Call(cmd.Context(), http.MethodGet, path, nil, &email); err != nil {
				return err
			}

			if api.JSON {
				return api.Print(email, "")
			}
			for line := range strings.Lines(fmt.Sprintf("Subject: %v\n\n%v", email["subject"], email["text"])) {
				fmt.Fprintln(d.Out, kit.Printable(strings.TrimSuffix(line, "\n")))
			}
			return nil
		}}
	cmd.Flags().Var(kit.Param(params, "language"), "language", "`LANGUAGE`: en, de, es, fr, ja, pt or zh (default: the site's)")
	return cmd
}

// legalPages has their names by the beginning of their flags.
func legalPages() map[string]string {
	return map[string]string{"terms": "terms", "privacy": "privacy policy", "legal-notice": "legal notice"}
}

// readLegalTexts adds the files that flags name to changes. Each replaces its page's link.
func readLegalTexts(cmd *cobra.Command, changes map[string]any) error {
	for page := range legalPages() {
		flag, field := cmd.Flag(page+"-file"), strings.ReplaceAll(page, "-", "_")
		link := cmd.Flag(page + "-url").Value.String()
		if _, err := os.Stat(link); err == nil {
			return kit.Usagef("--%s-url %s names a file: use --%s", page, link, flag.Name)
		}
		if !flag.Changed {
			continue
		}

		changes[field+"_text"] = ""
		if file := flag.Value.String(); file != "" {
			text, err := textfile.Input(file, 2*brand.MaxLegalText) // UTF-16 is larger; the origin has the limit
			if err != nil {
				return err
			}
			if len(bytes.TrimSpace(text)) == 0 {
				return kit.Usagef("--%s %s: the file is empty", flag.Name, file)
			}
			changes[field+"_text"], changes[field+"_url"] = string(text), ""
		}
	}
	return nil
}

// readLogo returns nil if no file is named.
func readLogo(file string) ([]byte, error) {
	if file == "" {
		return nil, nil
	}
	picture, err := kit.ReadInput(file)
	if err != nil {
		return nil, err
	}
	if err := brand.CheckLogo(picture); err != nil {
		return nil, kit.Usagef("--logo %s: %s", file, fault.Detail(err))
	}
	return picture, nil
}

func showSite(cmd *cobra.Command, d Deps, api *kit.API, c *client.Client) error {
	var raw json.RawMessage
	if err := c.Call(cmd.Context(), http.MethodGet, "/v1/site", nil, &raw); err != nil {
		return err
	}
	if api.JSON {
		return kit.PrintJSON(d.Out, raw)
	}
	var site map[string]any
	if err := json.Unmarshal(raw, &site); err != nil {
		return err
	}

	const fields = "name logo_url accent about contact terms_url privacy_url legal_notice_url home_url purchase_email link_email"
	table := kit.NewTable(d.Out)
	for _, field := range strings.Fields(fields) {
		name := strings.TrimSuffix(field, "_url")
		value, _ := site[field].(string)
		if text, _ := site[name+"_text"].(string); value == "" && text != "" {
			value = "a text of " + kit.Counted(len(strings.Fields(text)), "word")
		}
		fmt.Fprintf(table, "%s\t%s\n", strings.ReplaceAll(name, "_", " "), kit.Printable(cmp.Or(value, "(not set)")))
	}

	thumbnails := "sharp only for those who may watch"
	if site["sharp_thumbnails"] == true {
		thumbnails = "sharp for everybody"
	}
	fmt.Fprintf(table, "thumbnails\t%s\n", thumbnails)
	return table.Flush()
}
