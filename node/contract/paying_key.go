package contract

import (
	"context"
	"errors"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// SetAllRoles implements cli.Contracts.
func (Verbs) SetAllRoles(ctx context.Context, d cli.TxOptions, what cli.AllRoles) (cli.RoleChanges, error) {
	const op = "node/contract.SetAllRoles"
	if what.KeyFile != "" {
		key, err := signer(ctx, cli.TxOptions{KeyFile: what.KeyFile})
		if err != nil {
			return cli.RoleChanges{}, err
		}
		what.Account = key.Address()
	}
	admin, err := open(ctx, d)
	if err != nil {
		return cli.RoleChanges{}, err
	}
	defer admin.Close()
	// Another signer proves that somebody can still use an admin's key afterwards.
	if !what.Grant && what.Account == admin.Address() {
		return cli.RoleChanges{}, fault.New(op, fault.Invalid,
			"a key cannot remove itself: sign with the new key or the second admin")
	}

	contracts := what.Collections[admin.Chain()]
	out := cli.RoleChanges{Chain: admin.Chain(), Account: evm.Checksum(what.Account),
		Collections: make([]cli.RoleChange, len(contracts))}
	// The admin role comes first in all collections, because a thief who has it can restore the others.
	for _, role := range operator.Roles() {
		for i, contract := range contracts {
			change := &out.Collections[i]
			change.Contract = evm.Checksum(contract)
			if change.Problem != "" {
				continue
			}
			needed, err := admin.EnsureRole(ctx, contract, role, what.Account, what.Grant)
			_, isDryRun := errors.AsType[*operator.Planned](err)
			switch {
			case err != nil && !isDryRun:
				change.Problem = fault.Detail(err)
			case needed:
				change.Roles = append(change.Roles, role)
			}
		}
	}
	return out, nil
}
