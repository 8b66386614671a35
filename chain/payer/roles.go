package payer

import (
	"context"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/payer/sender"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Roles reads what the key and a second admin may do in some collections, and their profiles. admin may be zero. With
// Multicall3, that is one call besides the head. A collection that does not answer is left out.
func (p *Payer) Roles(
	ctx context.Context, admin model.Address, passes ...model.Address,
) (map[model.Address]model.PassRoles, error) {
	at, err := p.Head(ctx)
	if err != nil {
		return nil, err
	}
	contract, names := bindings.NewAccessPass(), operator.Roles()
	var questions [][]byte // one for each of names, then one about admin, and the profile
	for _, name := range names {
		role, _ := operator.RoleHash(name) // a known name
		questions = append(questions, contract.PackHasRole(role, common.Address(p.Account())))
	}
	adminRole, _ := operator.RoleHash("admin")
	questions = append(questions, contract.PackHasRole(adminRole, common.Address(admin)), operator.ProfileCall())

	var calls []bindings.MulticallCall3
	for _, pass := range passes {
		for _, data := range questions {
			calls = append(calls, bindings.MulticallCall3{Target: common.Address(pass), AllowFailure: true, CallData: data})
		}
	}
	results, err := p.callAll(ctx, at, calls)
	if err != nil {
		return nil, err
	}

	out := map[model.Address]model.PassRoles{}
	for i, pass := range passes {
		answers := results[i*len(questions):][:len(questions)]
		has, answered := unpackRoles(answers[:len(answers)-1])
		if !answered {
			continue
		}
		roles := model.PassRoles{LacksAdmin: !admin.IsZero() && !has[len(names)], Profile: unpackProfile(answers[len(answers)-1])}
		for j, name := range names {
			if !has[j] {
				roles.KeyLacks = append(roles.KeyLacks, name)
			}
		}
		out[pass] = roles
	}
	return out, nil
}

// unpackProfile returns nil for the contract of releases up to 0.4, which reverts.
func unpackProfile(r bindings.MulticallResult) *model.PassProfile {
	profile, err := operator.ProfileOf(r.ReturnData)
	if err != nil || !r.Success {
		return nil
	}
	return &profile
}

// unpackRoles decodes the results of hasRole, and reports whether all are valid.
func unpackRoles(results []bindings.MulticallResult) (has []bool, ok bool) {
	for _, r := range results {
		one, err := bindings.NewAccessPass().UnpackHasRole(r.ReturnData)
		if err != nil || !r.Success {
			return nil, false
		}
		has = append(has, one)
	}
	return has, true
}

// GrantAdmin makes an account an admin of a collection, unless it is one. The key needs the admin role.
func (p *Payer) GrantAdmin(ctx context.Context, pass, account model.Address, log model.PaymentLog) error {
	at, err := p.Head(ctx)
	if err != nil {
		return err
	}
	has, err := p.hasRole(ctx, at, pass, "admin", account)
	if err != nil || has {
		return err
	}
	data, err := operator.GrantRoleData("admin", account)
	if err != nil {
		return fault.Wrap("chain/payer.GrantAdmin", err)
	}
	return p.Send(ctx, sender.Call{To: pass, Data: data, At: at}, log)
}
