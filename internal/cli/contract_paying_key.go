package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// AllRoles says whose roles to grant or revoke, in which collections.
type AllRoles struct {
	Account     model.Address
	KeyFile     string // has the account's private key; empty if Account is set
	Grant       bool
	Collections map[model.ChainID][]model.Address // only those of the signer's chain are changed
}

// RoleChanges is what became of AllRoles on a chain.
type RoleChanges struct {
	Chain       model.ChainID `json:"chain_id"`
	Account     string        `json:"account"`
	Collections []RoleChange  `json:"collections"`
}

// RoleChange is what became of AllRoles in one collection.
type RoleChange struct {
	Contract string   `json:"contract"`
	Roles    []string `json:"changed_roles,omitempty"`
	Problem  string   `json:"problem,omitempty"` // why the other roles are unchanged
}

func contractKeyCmd(d Deps, f *txFlags, api *kit.API, grant bool) *cobra.Command {
	cmd := &cobra.Command{Use: "add-key KEY", Short: "Grant a paying key all roles in all collections of an origin",
		Example: "  streamgate contract add-key new.key --key-file paying.key --rpc https://base.example"}
	if !grant {
		cmd = &cobra.Command{Use: "remove-key KEY", Short: "Revoke all roles of a paying key in all collections of an origin",
			Example: "  streamgate contract remove-key 0x7099… --key-file paying.key --rpc https://base.example"}
	}
	cmd.Long = cmd.Short + `.

KEY is an address, or a file with its private key. The signer must be another admin of the
collections. The origin lists them, so this needs --server and an API token; give --rpc once for
each of their chains. The command sends only what is missing, so you can repeat it after a failure.`
	cmd.Args = cobra.ExactArgs(1)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		what := AllRoles{Grant: grant, KeyFile: args[0]}
		if strings.HasPrefix(args[0], "0x") {
			what.KeyFile = ""
			if err := kit.ParseAddress("KEY", args[0], &what.Account); err != nil {
				return err
			}
		}
		if err := f.checkSigner(); err != nil {
			return err
		}
		return api.With(func(c *client.Client) error { return setAllRoles(cmd, d, f, c, what) })
	}
	return cmd
}

// setAllRoles changes the roles on each chain of the flags. It fails unless that covers all the origin's collections.
func setAllRoles(cmd *cobra.Command, d Deps, f *txFlags, c *client.Client, what AllRoles) error {
	type collection struct {
		Contract model.Address `json:"contract"`
		Chain    model.ChainID `json:"chain"`
		State    string        `json:"state"`
	}
	all, err := client.All[collection](cmd.Context(), c, client.Query{Path: "/v1/passes", Name: "passes"})
	if err != nil {
		return err
	}
	var problems []string
	what.Collections = map[model.ChainID][]model.Address{}
	for _, one := range all.Entries {
		switch one.State {
		case "done":
			what.Collections[one.Chain] = append(what.Collections[one.Chain], one.Contract)
		case "failed": // it is not on the chain
		default:
			problems = append(problems, fmt.Sprintf("%s is still being deployed", evm.Checksum(one.Contract)))
		}
	}
	for _, rpc := range f.rpcs {
		changes, err := d.Contracts.SetAllRoles(cmd.Context(), f.on(rpc), what)
		if err != nil {
			return chainError(err)
		}
		delete(what.Collections, changes.Chain)
		var text strings.Builder
		if failed := changes.describe(&text, what.Grant, f.desk.DryRun); failed > 0 {
			problems = append(problems, fmt.Sprintf("%d failed on chain %d", failed, changes.Chain))
		}
		if err := f.print(d, changes, text.String()); err != nil {
			return err
		}
	}
	for chain := range what.Collections {
		problems = append(problems, fmt.Sprintf("no --rpc is for chain %d", chain))
	}
	if len(problems) > 0 {
		return fault.New("internal/cli.setAllRoles", fault.Conflict,
			"not all collections are done: %s", strings.Join(problems, "; "))
	}
	return nil
}

// describe writes a line for each collection, and returns how many have failed.
func (r RoleChanges) describe(w io.Writer, grant, dryRun bool) (failed int) {
	verb := "revoked"
	switch {
	case grant && dryRun:
		verb = "would grant"
	case grant:
		verb = "granted"
	case dryRun:
		verb = "would revoke"
	}
	fmt.Fprintf(w, "roles of %s on chain %d:", r.Account, r.Chain)
	if len(r.Collections) == 0 {
		fmt.Fprint(w, " the origin has no collections there")
	}
	for _, c := range r.Collections {
		var says []string
		if len(c.Roles) > 0 {
			says = append(says, verb+" "+strings.Join(c.Roles, ", "))
		}
		if c.Problem != "" {
			says = append(says, "failed: "+c.Problem)
			failed++
		}
		if len(says) == 0 {
			says = append(says, "nothing to change")
		}
		fmt.Fprintf(w, "\n  %s  %s", c.Contract, strings.Join(says, "; "))
	}
	return failed
}
