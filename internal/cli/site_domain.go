package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

// ChangeDomainOptions are the arguments of `site change-domain`.
type ChangeDomainOptions struct {
	SiteChange
	Domain string
	DryRun bool
	// Confirm shows what the change costs and lacks, and fails if it is not to be made.
	Confirm func(StrandedPasskeys, []Finding) error
}

// StrandedPasskeys counts the passkeys that stop working with a change of domain.
type StrandedPasskeys struct {
	Customers    int  `json:"customers"`
	WithoutEmail int  `json:"without_email"`
	Members      int  `json:"members"`
	SendsMail    bool `json:"sends_mail"`
}

const siteDomainHelp = `Give the site on this server another domain. DOMAIN and studio.DOMAIN must lead here. The former
names redirect for as long as they do too.

Passkeys belong to their domain. The command first says how many stop working, and asks. Then it
gets a certificate, changes the configuration, and restarts the service. If that fails, the change
is undone. Read docs/runbooks/change-domain.md first.`

func siteDomainCmd(d Deps, api *kit.API) *cobra.Command {
	var o ChangeDomainOptions
	cmd := &cobra.Command{Use: "change-domain DOMAIN", Short: "Move the site to another domain", Long: siteDomainHelp, Args: cobra.ExactArgs(1),
		Example: "  streamgate site change-domain cinema.example.org --dry-run\n  streamgate site change-domain cinema.example.org"}
	o.register(d, cmd)
	cmd.Flags().BoolVar(&o.DryRun, "dry-run", false, "only count the passkeys and check the records")
	prompt := api.Confirming(cmd)

	o.Confirm = func(strands StrandedPasskeys, found []Finding) error {
		fmt.Fprintln(d.Err, strands)
		problems := o.Checked(found)
		switch {
		case o.DryRun: // for the count, which comes before any records
			return nil
		case problems != nil:
			return problems
		case !prompt.Yes && !prompt.IsWanted():
			return kit.Usagef("nothing was changed: add --yes to confirm")
		}
		return prompt.Ask(cmd.Context(), "This moves the site to "+o.Domain+", and restarts it.")
	}

	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		o.Domain, err = siteDomain(args[0], true)
		if err != nil {
			return err
		}

		site, err := d.ChangeDomain(cmd.Context(), o)
		switch {
		case err != nil:
		case api.JSON:
			err = kit.PrintJSON(d.Out, site)
		case o.DryRun:
			_, err = fmt.Fprintln(d.Out, "Nothing was changed.")
		default:
			_, err = fmt.Fprintln(d.Out, strings.Join(site.afterChangingDomain(), "\n\n"))
		}
		return err
	}
	return cmd
}

func (p StrandedPasskeys) String() string {
	reach := ""
	if p.Customers > 0 {
		reach = fmt.Sprintf(" (%d without an email address)", p.WithoutEmail)
		if !p.SendsMail {
			reach = " (the site cannot email them: see docs/mail-server.md)"
		}
	}
	return fmt.Sprintf("Passkeys that the change strands:\n  customers     %d%s\n  team members  %d", p.Customers, reach, p.Members)
}

func (s ChangedSite) afterChangingDomain() []string {
	if s.Strands == nil { // not the first server
		return []string{s.outcome("This node now belongs to " + s.URL + ". Check it with 'streamgate doctor'.")}
	}

	out := []string{s.outcome("The site has moved. Keep the former names' records, so that old links redirect."),
		fmt.Sprintf("Site:    %s\nStudio:  %s", s.URL, s.Studio)}
	if s.Strands.Members > 0 {
		out = append(out, "Give each team member a link for a new passkey:\n  streamgate member list\n  streamgate member recover ID")
	}
	if s.Strands.Customers > 0 {
		out = append(out, "List the stranded customers, and tell them how to get back in:\n  streamgate passes stranded\n  streamgate passes stranded --mail")
	}
	if len(s.Records) > 0 {
		out = append(out, s.howToDelegate()...)
		out = append(out, "Once the zone is delegated, run this command on every other machine. 'streamgate dns enable' prints the records again.")
	}
	return append(out, "The remaining steps are in docs/runbooks/change-domain.md.")
}
