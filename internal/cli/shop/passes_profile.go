package shop

import (
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// ProfileFlags say what wallets and marketplaces read about a collection.
type ProfileFlags struct {
	cmd                                      *cobra.Command
	description, image, link, owner, royalty string
}

// NewProfileFlags adds the flags to a command. Managed passes have no URLs to choose: theirs are the origin's.
func NewProfileFlags(cmd *cobra.Command, withURLs bool) *ProfileFlags {
	f := &ProfileFlags{cmd: cmd}
	cmd.Flags().StringVar(&f.description, "description", "", "what wallets and marketplaces say about the pass")
	cmd.Flags().StringVar(&f.owner, "owner", "", "`ADDRESS` that gets the royalty, and may edit the pass's page at marketplaces")
	cmd.Flags().StringVar(&f.royalty, "royalty", "", "`PERCENT` of each resale's price that marketplaces are asked to pay the owner")
	if withURLs {
		cmd.Flags().StringVar(&f.image, "image", "", "`URL` of the pass's picture (default: a plain one)")
		cmd.Flags().StringVar(&f.link, "link", "", "`URL` of its videos")
	}
	return f
}

// AnyGiven reports whether the command line has one of the flags.
func (f *ProfileFlags) AnyGiven() bool {
	return slices.ContainsFunc([]string{"description", "image", "link", "owner", "royalty"}, f.cmd.Flags().Changed)
}

// ApplyTo returns a profile with the values of the flags that were given. An empty value removes one.
func (f *ProfileFlags) ApplyTo(p model.PassProfile) (model.PassProfile, error) {
	given := f.cmd.Flags().Changed
	if given("description") {
		if n := utf8.RuneCountInString(f.description); n > model.MaxPassDescription {
			return p, kit.Usagef("--description has %d characters, limit %d", n, model.MaxPassDescription)
		}
		p.Description = f.description
	}
	for _, u := range []struct {
		flag, value string
		into        *string
	}{{"image", f.image, &p.Image}, {"link", f.link, &p.Link}} {
		if parsed, err := url.Parse(u.value); u.value != "" && (err != nil || !parsed.IsAbs()) {
			return p, kit.Usagef("--%s %q: want a URL that starts with https:// or ipfs://", u.flag, u.value)
		}
		if given(u.flag) {
			*u.into = u.value
		}
	}
	if given("owner") {
		p.Owner = model.Address{}
		if err := kit.ParseAddress("--owner", f.owner, &p.Owner); err != nil {
			return p, err
		}
	}
	if given("royalty") {
		bps, err := evm.ParseUnits("0"+strings.TrimRight(f.royalty, " %"), 2)
		if err != nil || !bps.IsInt64() || bps.Int64() > model.MaxRoyaltyBps {
			return p, kit.Usagef("--royalty %q: want a percentage from 0 to %d, such as 7.5", f.royalty, model.MaxRoyaltyBps/100)
		}
		p.RoyaltyBps = uint16(bps.Int64())
	}
	if p.RoyaltyBps > 0 && p.Owner.IsZero() {
		return p, kit.Usagef("missing --owner: the wallet that gets the royalty")
	}
	return p, nil
}

// addTo puts the changed profile of a managed pass into a request.
func (f *ProfileFlags) addTo(in map[string]any, was model.PassProfile) error {
	p, err := f.ApplyTo(was)
	in["description"], in["royalty_bps"] = p.Description, p.RoyaltyBps
	if !p.Owner.IsZero() {
		in["owner"] = p.Owner
	}
	return err
}

func passesProfileCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "set-profile CONTRACT", Short: "Change the description, owner or royalty that wallets and marketplaces read",
		Long: `Change the description, owner or royalty that wallets and marketplaces read. Without flags, it
writes the origin's profile to the chain again, which undoes a change that was made there.`,
		Args: cobra.ExactArgs(1), Example: "  streamgate passes set-profile 0xe7f1… --owner 0x5aAe… --royalty 5"}
	flags := NewProfileFlags(cmd, false)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		var pass struct {
			Collection struct{ Profile model.PassProfile }
		}
		if err := api.Call(cmd.Context(), "GET", client.Path("/v1/passes/%s", args[0]), nil, &pass); err != nil {
			return err
		}
		in := map[string]any{}
		if err := flags.addTo(in, pass.Collection.Profile); err != nil {
			return err
		}
		return passCall(cmd.Context(), api, args[0], ":setProfile", in, saying("the profile is being written to the chain"))
	}
	return cmd
}
