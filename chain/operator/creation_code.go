package operator

import (
	"bytes"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

// selectorBytes is the length of the function selector at the start of a call.
const selectorBytes = 4

// CollectionOf is the inverse of Collection.Code and of AccessPassCode. It reports false for any other code, such as a
// clone of another implementation.
func CollectionOf(code []byte) (_ Collection, ok bool) {
	if arguments, isOlder := constructorArguments(&bindings.AccessPassMetaData, code); isOlder {
		c := collectionWith(arguments)
		return c, bytes.Equal(code, AccessPassCode(c.Name, c.Symbol, c.Admin))
	}

	arguments, isClone := constructorArguments(&bindings.PassCloneMetaData, code)
	if !isClone {
		return Collection{}, false
	}
	setup := arguments[1].([]byte)
	implementation, err := bindings.PassCollectionMetaData.ParseABI()
	if err != nil || len(setup) < selectorBytes {
		return Collection{}, false
	}
	arguments, err = implementation.Methods["initialize"].Inputs.Unpack(setup[selectorBytes:])
	if err != nil {
		return Collection{}, false
	}

	c := collectionWith(arguments)
	p := abi.ConvertType(arguments[3], new(bindings.PassCollectionProfile)).(*bindings.PassCollectionProfile)
	c.Profile = plainProfile(*p)
	return c, bytes.Equal(code, c.Code())
}

func constructorArguments(contract *bind.MetaData, code []byte) (_ []any, ok bool) {
	packed, isThatContract := bytes.CutPrefix(code, common.FromHex(contract.Bin))
	parsed, err := contract.ParseABI()
	if err != nil || !isThatContract {
		return nil, false
	}

	arguments, err := parsed.Constructor.Inputs.Unpack(packed)
	return arguments, err == nil
}

// collectionWith takes the three arguments with which both kinds of collection begin.
func collectionWith(arguments []any) Collection {
	return Collection{Name: arguments[0].(string), Symbol: arguments[1].(string), Admin: model.Address(arguments[2].(common.Address))}
}
