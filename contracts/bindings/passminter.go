// Code generated via abigen V2 - DO NOT EDIT.
// This file is a generated binding and any manual changes will be lost.

package bindings

import (
	"bytes"
	"errors"
	"math/big"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
)

// Reference imports to suppress errors if they are not otherwise used.
var (
	_ = bytes.Equal
	_ = errors.New
	_ = big.NewInt
	_ = common.Big1
	_ = types.BloomLookup
	_ = abi.ConvertType
)

// PassMinterMinting is an auto generated low-level Go binding around an user-defined struct.
type PassMinterMinting struct {
	To      common.Address
	TokenId *big.Int
	Expires uint64
}

// PassMinterMetaData contains all meta data concerning the PassMinter contract.
var PassMinterMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"NotMinter\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"contractIBatchMintable\",\"name\":\"pass\",\"type\":\"address\"},{\"components\":[{\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"internalType\":\"uint256\",\"name\":\"tokenId\",\"type\":\"uint256\"},{\"internalType\":\"uint64\",\"name\":\"expires\",\"type\":\"uint64\"}],\"internalType\":\"structPassMinter.Minting[]\",\"name\":\"all\",\"type\":\"tuple[]\"}],\"name\":\"mintAll\",\"outputs\":[{\"internalType\":\"bool[]\",\"name\":\"minted\",\"type\":\"bool[]\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "PassMinter",
	Bin: "0x6080604052348015600e575f5ffd5b506105848061001c5f395ff3fe608060405234801561000f575f5ffd5b5060043610610029575f3560e01c806369fe4e651461002d575b5f5ffd5b61004061003b3660046103d9565b610056565b60405161004d919061045c565b60405180910390f35b604051632474521560e21b81527f9f2df0fed2c77648de5860a4cc508cd0818c85b8b8a1ab4ceeef8d981c8956a660048201523360248201526060906001600160a01b038516906391d1485490604401602060405180830381865afa1580156100c1573d5f5f3e3d5ffd5b505050506040513d601f19601f820116820180604052508101906100e591906104a0565b61010857604051631b0e18f960e11b815233600482015260240160405180910390fd5b8167ffffffffffffffff811115610121576101216104c6565b60405190808252806020026020018201604052801561014a578160200160208202803683370190505b5090505f5b828110156101a2576101788585858481811061016d5761016d6104da565b9050606002016101aa565b82828151811061018a5761018a6104da565b9115156020928302919091019091015260010161014f565b509392505050565b5f806101bc60608401604085016104ee565b67ffffffffffffffff1615610270576001600160a01b03841663649f02896101e76020860186610515565b60208601356101fc60608801604089016104ee565b6040516001600160a01b039093166024840152604483019190915267ffffffffffffffff166064820152608401604051602081830303815290604052915060e01b6020820180517bffffffffffffffffffffffffffffffffffffffffffffffffffffffff83818316178352505050506102ef565b6001600160a01b0384166340c10f1961028c6020860186610515565b6040516001600160a01b03909116602482015260208601356044820152606401604051602081830303815290604052915060e01b6020820180517bffffffffffffffffffffffffffffffffffffffffffffffffffffffff83818316178352505050505b90505f5f856001600160a01b03168360405161030b9190610530565b5f604051808303815f865af19150503d805f8114610344576040519150601f19603f3d011682016040523d82523d5f602084013e610349565b606091505b5091509150811561036057600193505050506103bc565b5f61036a82610546565b905063461ca9c960e11b6001600160e01b0319821601610390575f9450505050506103bc565b634dafa8b760e11b6001600160e01b03198216016103b4575f9450505050506103bc565b815160208301fd5b92915050565b6001600160a01b03811681146103d6575f5ffd5b50565b5f5f5f604084860312156103eb575f5ffd5b83356103f6816103c2565b9250602084013567ffffffffffffffff811115610411575f5ffd5b8401601f81018613610421575f5ffd5b803567ffffffffffffffff811115610437575f5ffd5b86602060608302840101111561044b575f5ffd5b939660209190910195509293505050565b602080825282518282018190525f918401906040840190835b818110156104955783511515835260209384019390920191600101610475565b509095945050505050565b5f602082840312156104b0575f5ffd5b815180151581146104bf575f5ffd5b9392505050565b634e487b7160e01b5f52604160045260245ffd5b634e487b7160e01b5f52603260045260245ffd5b5f602082840312156104fe575f5ffd5b813567ffffffffffffffff811681146104bf575f5ffd5b5f60208284031215610525575f5ffd5b81356104bf816103c2565b5f82518060208501845e5f920191825250919050565b805160208201516001600160e01b031981169190600482101561057d576001600160e01b0319600483900360031b81901b82161692505b505091905056",
}

// PassMinter is an auto generated Go binding around an Ethereum contract.
type PassMinter struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *PassMinter) GetABI() abi.ABI {
	return c.abi
}

// NewPassMinter creates a new instance of PassMinter.
func NewPassMinter() *PassMinter {
	parsed, err := PassMinterMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &PassMinter{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *PassMinter) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackMintAll is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x69fe4e65.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function mintAll(address pass, (address,uint256,uint64)[] all) returns(bool[] minted)
func (passMinter *PassMinter) PackMintAll(pass common.Address, all []PassMinterMinting) []byte {
	enc, err := passMinter.abi.Pack("mintAll", pass, all)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMintAll is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x69fe4e65.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function mintAll(address pass, (address,uint256,uint64)[] all) returns(bool[] minted)
func (passMinter *PassMinter) TryPackMintAll(pass common.Address, all []PassMinterMinting) ([]byte, error) {
	return passMinter.abi.Pack("mintAll", pass, all)
}

// UnpackMintAll is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x69fe4e65.
//
// Solidity: function mintAll(address pass, (address,uint256,uint64)[] all) returns(bool[] minted)
func (passMinter *PassMinter) UnpackMintAll(data []byte) ([]bool, error) {
	out, err := passMinter.abi.Unpack("mintAll", data)
	if err != nil {
		return *new([]bool), err
	}
	out0 := *abi.ConvertType(out[0], new([]bool)).(*[]bool)
	return out0, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (passMinter *PassMinter) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], passMinter.abi.Errors["NotMinter"].ID.Bytes()[:4]) {
		return passMinter.UnpackNotMinterError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// PassMinterNotMinter represents a NotMinter error raised by the PassMinter contract.
type PassMinterNotMinter struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NotMinter(address caller)
func PassMinterNotMinterErrorID() common.Hash {
	return common.HexToHash("0x361c31f27e729a8322ec0a67a437cd1a685fbc0124c358ce2bac49ea8a779111")
}

// UnpackNotMinterError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NotMinter(address caller)
func (passMinter *PassMinter) UnpackNotMinterError(raw []byte) (*PassMinterNotMinter, error) {
	out := new(PassMinterNotMinter)
	if err := passMinter.abi.UnpackIntoInterface(out, "NotMinter", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// PassMinterRuntime is the code of a deployed PassMinter, in hex, for a genesis.
const PassMinterRuntime = "0x608060405234801561000f575f5ffd5b5060043610610029575f3560e01c806369fe4e651461002d575b5f5ffd5b61004061003b3660046103d9565b610056565b60405161004d919061045c565b60405180910390f35b604051632474521560e21b81527f9f2df0fed2c77648de5860a4cc508cd0818c85b8b8a1ab4ceeef8d981c8956a660048201523360248201526060906001600160a01b038516906391d1485490604401602060405180830381865afa1580156100c1573d5f5f3e3d5ffd5b505050506040513d601f19601f820116820180604052508101906100e591906104a0565b61010857604051631b0e18f960e11b815233600482015260240160405180910390fd5b8167ffffffffffffffff811115610121576101216104c6565b60405190808252806020026020018201604052801561014a578160200160208202803683370190505b5090505f5b828110156101a2576101788585858481811061016d5761016d6104da565b9050606002016101aa565b82828151811061018a5761018a6104da565b9115156020928302919091019091015260010161014f565b509392505050565b5f806101bc60608401604085016104ee565b67ffffffffffffffff1615610270576001600160a01b03841663649f02896101e76020860186610515565b60208601356101fc60608801604089016104ee565b6040516001600160a01b039093166024840152604483019190915267ffffffffffffffff166064820152608401604051602081830303815290604052915060e01b6020820180517bffffffffffffffffffffffffffffffffffffffffffffffffffffffff83818316178352505050506102ef565b6001600160a01b0384166340c10f1961028c6020860186610515565b6040516001600160a01b03909116602482015260208601356044820152606401604051602081830303815290604052915060e01b6020820180517bffffffffffffffffffffffffffffffffffffffffffffffffffffffff83818316178352505050505b90505f5f856001600160a01b03168360405161030b9190610530565b5f604051808303815f865af19150503d805f8114610344576040519150601f19603f3d011682016040523d82523d5f602084013e610349565b606091505b5091509150811561036057600193505050506103bc565b5f61036a82610546565b905063461ca9c960e11b6001600160e01b0319821601610390575f9450505050506103bc565b634dafa8b760e11b6001600160e01b03198216016103b4575f9450505050506103bc565b815160208301fd5b92915050565b6001600160a01b03811681146103d6575f5ffd5b50565b5f5f5f604084860312156103eb575f5ffd5b83356103f6816103c2565b9250602084013567ffffffffffffffff811115610411575f5ffd5b8401601f81018613610421575f5ffd5b803567ffffffffffffffff811115610437575f5ffd5b86602060608302840101111561044b575f5ffd5b939660209190910195509293505050565b602080825282518282018190525f918401906040840190835b818110156104955783511515835260209384019390920191600101610475565b509095945050505050565b5f602082840312156104b0575f5ffd5b815180151581146104bf575f5ffd5b9392505050565b634e487b7160e01b5f52604160045260245ffd5b634e487b7160e01b5f52603260045260245ffd5b5f602082840312156104fe575f5ffd5b813567ffffffffffffffff811681146104bf575f5ffd5b5f60208284031215610525575f5ffd5b81356104bf816103c2565b5f82518060208501845e5f920191825250919050565b805160208201516001600160e01b031981169190600482101561057d576001600160e01b0319600483900360031b81901b82161692505b505091905056"
