package operator

import (
	"bytes"
	"context"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The code of a minimal proxy (EIP-1167), before and after the address of its implementation.
const (
	cloneStart = "\x36\x3d\x3d\x37\x3d\x3d\x3d\x36\x3d\x73"
	cloneEnd   = "\x5a\xf4\x3d\x82\x80\x3e\x90\x3d\x91\x60\x2b\x57\xfd\x5b\xf3"
)

// Collection describes a new collection of passes, which is a clone of the chain's PassCollection.
type Collection struct {
	Name, Symbol string
	Admin        model.Address // gets all roles
	Profile      model.PassProfile
}

// ImplementationCode returns the creation code of the PassCollection. Its salt is zero.
func ImplementationCode() []byte { return common.FromHex(bindings.PassCollectionMetaData.Bin) }

// Implementation returns the address of the PassCollection, which is the same on every chain.
func Implementation() model.Address { return AddressOf(model.Hash{}, ImplementationCode()) }

// Code returns the creation code of the collection. The same code and salt give the same address on every chain.
func (c Collection) Code() []byte { return c.cloneOf(Implementation()) }

func (c Collection) cloneOf(implementation model.Address) []byte {
	setup := bindings.NewPassCollection().PackInitialize(c.Name, c.Symbol, common.Address(c.Admin), boundProfile(c.Profile))
	arguments := bindings.NewPassClone().PackConstructor(common.Address(implementation), setup)
	return append(common.FromHex(bindings.PassCloneMetaData.Bin), arguments...)
}

func boundProfile(p model.PassProfile) bindings.PassCollectionProfile {
	return bindings.PassCollectionProfile{Description: p.Description, Image: p.Image, Link: p.Link,
		Owner: common.Address(p.Owner), RoyaltyBps: p.RoyaltyBps}
}

func plainProfile(p bindings.PassCollectionProfile) model.PassProfile {
	return model.PassProfile{Description: p.Description, Image: p.Image, Link: p.Link,
		Owner: model.Address(p.Owner), RoyaltyBps: p.RoyaltyBps}
}

// SetProfileData encodes the call that replaces the profile of a collection.
func SetProfileData(p model.PassProfile) []byte {
	return bindings.NewPassCollection().PackSetProfile(boundProfile(p))
}

// ProfileCall encodes the call that returns the profile of a collection.
func ProfileCall() []byte { return bindings.NewPassCollection().PackProfile() }

// ProfileOf decodes the result of ProfileCall.
func ProfileOf(result []byte) (model.PassProfile, error) {
	p, err := bindings.NewPassCollection().UnpackProfile(result)
	return plainProfile(p), fault.As("chain/operator.ProfileOf", fault.Corrupt, err)
}

// DeployCollection deploys a collection by CREATE2, and before it the implementation if the chain lacks that.
func (o *Operator) DeployCollection(ctx context.Context, salt model.Hash, c Collection) (Deployment, error) {
	if _, err := o.CreateAt(ctx, model.Hash{}, ImplementationCode()); err != nil {
		return Deployment{Contract: AddressOf(salt, c.Code())}, err
	}
	return o.CreateAt(ctx, salt, c.Code())
}

// CreateCollection deploys a collection at an address that depends on the account's nonce. On a chain without the
// CREATE2 deployer, each collection gets an implementation of its own.
func (o *Operator) CreateCollection(ctx context.Context, c Collection) (Deployment, error) {
	isShared, err := o.hasFactory(ctx)
	if err != nil {
		return Deployment{}, err
	}
	var implementation Deployment
	if isShared {
		implementation, err = o.CreateAt(ctx, model.Hash{}, ImplementationCode())
	} else {
		implementation, err = o.Create(ctx, ImplementationCode())
	}
	if err != nil {
		return Deployment{}, err
	}
	return o.Create(ctx, c.cloneOf(implementation.Contract))
}

// Profile returns the profile of a collection. The error is Conflict for any other contract.
func (o *Operator) Profile(ctx context.Context, contract model.Address) (model.PassProfile, error) {
	code, err := o.codeAt(ctx, common.Address(contract))
	if err != nil {
		return model.PassProfile{}, err
	}
	if isClone, err := o.isClone(ctx, code); err != nil {
		return model.PassProfile{}, err
	} else if !isClone {
		return model.PassProfile{}, fault.New("chain/operator.Profile", fault.Conflict,
			"%s on chain %d has no profile: only collections from release 0.5 on have one", common.Address(contract), o.chain)
	}
	result, err := o.call(ctx, contract, ProfileCall())
	if err != nil {
		return model.PassProfile{}, err
	}
	return ProfileOf(result)
}

// SetProfile replaces the profile of a collection. The key needs the admin role.
func (o *Operator) SetProfile(ctx context.Context, contract model.Address, p model.PassProfile) (model.BlockRef, error) {
	return o.transact(ctx, "operator.SetProfile", contract, SetProfileData(p), nil)
}

// isClone reports whether code is a minimal proxy of a contract that has exactly the code of a PassCollection.
func (o *Operator) isClone(ctx context.Context, code []byte) (bool, error) {
	rest, starts := bytes.CutPrefix(code, []byte(cloneStart))
	target, ends := bytes.CutSuffix(rest, []byte(cloneEnd))
	if !starts || !ends || len(target) != common.AddressLength {
		return false, nil
	}
	code, err := o.codeAt(ctx, common.Address(target))
	return bytes.Equal(code, common.FromHex(bindings.PassCollectionRuntime)), err
}
