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

// Odd721MetaData contains all meta data concerning the Odd721 contract.
var Odd721MetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"enumOdd721.Way\",\"name\":\"way\",\"type\":\"uint8\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"from\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"id\",\"type\":\"uint256\"}],\"name\":\"Transfer\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"name\":\"allowance\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"wallet\",\"type\":\"address\"}],\"name\":\"balanceOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"sum\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"decimals\",\"outputs\":[{\"internalType\":\"uint8\",\"name\":\"\",\"type\":\"uint8\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"name\":\"giveDust\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"id\",\"type\":\"uint256\"}],\"name\":\"keyExpirationTimestampFor\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"internalType\":\"uint256\",\"name\":\"id\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"end\",\"type\":\"uint256\"}],\"name\":\"mint\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"id\",\"type\":\"uint256\"}],\"name\":\"ownerOf\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"publicLockVersion\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"id\",\"type\":\"uint256\"}],\"name\":\"punkIndexToAddress\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes4\",\"name\":\"id\",\"type\":\"bytes4\"}],\"name\":\"supportsInterface\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"}]",
	ID:  "Odd721",
	Bin: "0x60a060405234801561000f575f5ffd5b506040516108f43803806108f483398101604081905261002e9161005e565b80600581111561004057610040610083565b608081600581111561005457610054610083565b8152505050610097565b5f6020828403121561006e575f5ffd5b81516006811061007c575f5ffd5b9392505050565b634e487b7160e01b5f52602160045260245ffd5b60805161080d6100e75f395f81816101b9015281816102fc0152818161034c015281816103a5015281816103e201528181610578015281816105dd015281816106190152610654015261080d5ff3fe608060405234801561000f575f5ffd5b50600436106100b9575f3560e01c80636352211e1161007257806387597eb31161005857806387597eb314610186578063d1bbd49c14610199578063dd62ed3e146101a1575f5ffd5b80636352211e1461016057806370a0823114610173575f5ffd5b8063313ce567116100a2578063313ce567146100fa57806354b249fb146101145780635817816814610135575f5ffd5b806301ffc9a7146100bd578063156e29f6146100e5575b5f5ffd5b6100d06100cb366004610692565b6101b4565b60405190151581526020015b60405180910390f35b6100f86100f33660046106d6565b610235565b005b6101026102e0565b60405160ff90911681526020016100dc565b610127610122366004610706565b6102f7565b6040519081526020016100dc565b610148610143366004610706565b610347565b6040516001600160a01b0390911681526020016100dc565b61014861016e366004610706565b6103a0565b61012761018136600461071d565b61043e565b6100f8610194366004610736565b610533565b610127610563565b6101276101af36600461075e565b6105bf565b5f60017f000000000000000000000000000000000000000000000000000000000000000060058111156101e9576101e961078f565b14806101f857506101f86105d8565b610200575f5ffd5b6301ffc9a760e01b6001600160e01b03198316148061022f57506380ac58cd60e01b6001600160e01b03198316145b92915050565b5f8054600180820183557f290decd9548b62a8d60345a988386fc84ba6bc95484008f6362f93160ef3e56390910184905583825260209081526040808320600290925280832084905581547fffffffffffffffffffffffff0000000000000000000000000000000000000000166001600160a01b038716908117909255518492907fddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef908290a4505050565b5f6102e9610650565b6102f1575f5ffd5b50601290565b5f60037f0000000000000000000000000000000000000000000000000000000000000000600581111561032c5761032c61078f565b14610335575f5ffd5b505f9081526002602052604090205490565b5f60027f0000000000000000000000000000000000000000000000000000000000000000600581111561037c5761037c61078f565b14610385575f5ffd5b505f908152600160205260409020546001600160a01b031690565b5f60027f000000000000000000000000000000000000000000000000000000000000000060058111156103d5576103d561078f565b14158015610415575060057f000000000000000000000000000000000000000000000000000000000000000060058111156104125761041261078f565b14155b801561043657505f828152600160205260409020546001600160a01b031615155b610385575f5ffd5b5f805b5f548110156104ec57826001600160a01b031660015f5f8481548110610469576104696107a3565b5f91825260208083209091015483528201929092526040019020546001600160a01b03161480156104d3575061049d6105d8565b15806104d357504260025f5f84815481106104ba576104ba6107a3565b905f5260205f20015481526020019081526020015f2054115b156104e4576104e1826107cb565b91505b600101610441565b506104f5610650565b1561052e576001600160a01b0382165f9081526003602052604090205461052482670de0b6b3a76400006107e3565b61022f91906107fa565b919050565b6001600160a01b0382165f908152600360205260408120805483929061055a9084906107fa565b90915550505050565b5f61056c6105d8565b610574575f5ffd5b60037f000000000000000000000000000000000000000000000000000000000000000060058111156105a8576105a861078f565b146105b45760096105b7565b600e5b60ff16905090565b5f6105c8610650565b6105d0575f5ffd5b505f92915050565b5f60037f0000000000000000000000000000000000000000000000000000000000000000600581111561060d5761060d61078f565b148061064b575060045b7f000000000000000000000000000000000000000000000000000000000000000060058111156106495761064961078f565b145b905090565b5f807f000000000000000000000000000000000000000000000000000000000000000060058111156106845761068461078f565b148061064b57506001610617565b5f602082840312156106a2575f5ffd5b81356001600160e01b0319811681146106b9575f5ffd5b9392505050565b80356001600160a01b038116811461052e575f5ffd5b5f5f5f606084860312156106e8575f5ffd5b6106f1846106c0565b95602085013595506040909401359392505050565b5f60208284031215610716575f5ffd5b5035919050565b5f6020828403121561072d575f5ffd5b6106b9826106c0565b5f5f60408385031215610747575f5ffd5b610750836106c0565b946020939093013593505050565b5f5f6040838503121561076f575f5ffd5b610778836106c0565b9150610786602084016106c0565b90509250929050565b634e487b7160e01b5f52602160045260245ffd5b634e487b7160e01b5f52603260045260245ffd5b634e487b7160e01b5f52601160045260245ffd5b5f600182016107dc576107dc6107b7565b5060010190565b808202811582820484141761022f5761022f6107b7565b8082018082111561022f5761022f6107b756",
}

// Odd721 is an auto generated Go binding around an Ethereum contract.
type Odd721 struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *Odd721) GetABI() abi.ABI {
	return c.abi
}

// NewOdd721 creates a new instance of Odd721.
func NewOdd721() *Odd721 {
	parsed, err := Odd721MetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &Odd721{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *Odd721) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(uint8 way) returns()
func (odd721 *Odd721) PackConstructor(way uint8) []byte {
	enc, err := odd721.abi.Pack("", way)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackAllowance is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdd62ed3e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function allowance(address , address ) view returns(uint256)
func (odd721 *Odd721) PackAllowance(arg0 common.Address, arg1 common.Address) []byte {
	enc, err := odd721.abi.Pack("allowance", arg0, arg1)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAllowance is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdd62ed3e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function allowance(address , address ) view returns(uint256)
func (odd721 *Odd721) TryPackAllowance(arg0 common.Address, arg1 common.Address) ([]byte, error) {
	return odd721.abi.Pack("allowance", arg0, arg1)
}

// UnpackAllowance is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdd62ed3e.
//
// Solidity: function allowance(address , address ) view returns(uint256)
func (odd721 *Odd721) UnpackAllowance(data []byte) (*big.Int, error) {
	out, err := odd721.abi.Unpack("allowance", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackBalanceOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x70a08231.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function balanceOf(address wallet) view returns(uint256 sum)
func (odd721 *Odd721) PackBalanceOf(wallet common.Address) []byte {
	enc, err := odd721.abi.Pack("balanceOf", wallet)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBalanceOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x70a08231.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function balanceOf(address wallet) view returns(uint256 sum)
func (odd721 *Odd721) TryPackBalanceOf(wallet common.Address) ([]byte, error) {
	return odd721.abi.Pack("balanceOf", wallet)
}

// UnpackBalanceOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x70a08231.
//
// Solidity: function balanceOf(address wallet) view returns(uint256 sum)
func (odd721 *Odd721) UnpackBalanceOf(data []byte) (*big.Int, error) {
	out, err := odd721.abi.Unpack("balanceOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackDecimals is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x313ce567.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function decimals() view returns(uint8)
func (odd721 *Odd721) PackDecimals() []byte {
	enc, err := odd721.abi.Pack("decimals")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDecimals is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x313ce567.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function decimals() view returns(uint8)
func (odd721 *Odd721) TryPackDecimals() ([]byte, error) {
	return odd721.abi.Pack("decimals")
}

// UnpackDecimals is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x313ce567.
//
// Solidity: function decimals() view returns(uint8)
func (odd721 *Odd721) UnpackDecimals(data []byte) (uint8, error) {
	out, err := odd721.abi.Unpack("decimals", data)
	if err != nil {
		return *new(uint8), err
	}
	out0 := *abi.ConvertType(out[0], new(uint8)).(*uint8)
	return out0, nil
}

// PackGiveDust is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x87597eb3.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function giveDust(address to, uint256 amount) returns()
func (odd721 *Odd721) PackGiveDust(to common.Address, amount *big.Int) []byte {
	enc, err := odd721.abi.Pack("giveDust", to, amount)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGiveDust is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x87597eb3.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function giveDust(address to, uint256 amount) returns()
func (odd721 *Odd721) TryPackGiveDust(to common.Address, amount *big.Int) ([]byte, error) {
	return odd721.abi.Pack("giveDust", to, amount)
}

// PackKeyExpirationTimestampFor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54b249fb.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyExpirationTimestampFor(uint256 id) view returns(uint256)
func (odd721 *Odd721) PackKeyExpirationTimestampFor(id *big.Int) []byte {
	enc, err := odd721.abi.Pack("keyExpirationTimestampFor", id)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyExpirationTimestampFor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54b249fb.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyExpirationTimestampFor(uint256 id) view returns(uint256)
func (odd721 *Odd721) TryPackKeyExpirationTimestampFor(id *big.Int) ([]byte, error) {
	return odd721.abi.Pack("keyExpirationTimestampFor", id)
}

// UnpackKeyExpirationTimestampFor is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x54b249fb.
//
// Solidity: function keyExpirationTimestampFor(uint256 id) view returns(uint256)
func (odd721 *Odd721) UnpackKeyExpirationTimestampFor(data []byte) (*big.Int, error) {
	out, err := odd721.abi.Unpack("keyExpirationTimestampFor", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackMint is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x156e29f6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function mint(address to, uint256 id, uint256 end) returns()
func (odd721 *Odd721) PackMint(to common.Address, id *big.Int, end *big.Int) []byte {
	enc, err := odd721.abi.Pack("mint", to, id, end)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMint is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x156e29f6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function mint(address to, uint256 id, uint256 end) returns()
func (odd721 *Odd721) TryPackMint(to common.Address, id *big.Int, end *big.Int) ([]byte, error) {
	return odd721.abi.Pack("mint", to, id, end)
}

// PackOwnerOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6352211e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function ownerOf(uint256 id) view returns(address)
func (odd721 *Odd721) PackOwnerOf(id *big.Int) []byte {
	enc, err := odd721.abi.Pack("ownerOf", id)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackOwnerOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6352211e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function ownerOf(uint256 id) view returns(address)
func (odd721 *Odd721) TryPackOwnerOf(id *big.Int) ([]byte, error) {
	return odd721.abi.Pack("ownerOf", id)
}

// UnpackOwnerOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6352211e.
//
// Solidity: function ownerOf(uint256 id) view returns(address)
func (odd721 *Odd721) UnpackOwnerOf(data []byte) (common.Address, error) {
	out, err := odd721.abi.Unpack("ownerOf", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackPublicLockVersion is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd1bbd49c.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function publicLockVersion() view returns(uint256)
func (odd721 *Odd721) PackPublicLockVersion() []byte {
	enc, err := odd721.abi.Pack("publicLockVersion")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPublicLockVersion is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd1bbd49c.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function publicLockVersion() view returns(uint256)
func (odd721 *Odd721) TryPackPublicLockVersion() ([]byte, error) {
	return odd721.abi.Pack("publicLockVersion")
}

// UnpackPublicLockVersion is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xd1bbd49c.
//
// Solidity: function publicLockVersion() view returns(uint256)
func (odd721 *Odd721) UnpackPublicLockVersion(data []byte) (*big.Int, error) {
	out, err := odd721.abi.Unpack("publicLockVersion", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackPunkIndexToAddress is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x58178168.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function punkIndexToAddress(uint256 id) view returns(address)
func (odd721 *Odd721) PackPunkIndexToAddress(id *big.Int) []byte {
	enc, err := odd721.abi.Pack("punkIndexToAddress", id)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPunkIndexToAddress is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x58178168.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function punkIndexToAddress(uint256 id) view returns(address)
func (odd721 *Odd721) TryPackPunkIndexToAddress(id *big.Int) ([]byte, error) {
	return odd721.abi.Pack("punkIndexToAddress", id)
}

// UnpackPunkIndexToAddress is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x58178168.
//
// Solidity: function punkIndexToAddress(uint256 id) view returns(address)
func (odd721 *Odd721) UnpackPunkIndexToAddress(data []byte) (common.Address, error) {
	out, err := odd721.abi.Unpack("punkIndexToAddress", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackSupportsInterface is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x01ffc9a7.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function supportsInterface(bytes4 id) view returns(bool)
func (odd721 *Odd721) PackSupportsInterface(id [4]byte) []byte {
	enc, err := odd721.abi.Pack("supportsInterface", id)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSupportsInterface is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x01ffc9a7.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function supportsInterface(bytes4 id) view returns(bool)
func (odd721 *Odd721) TryPackSupportsInterface(id [4]byte) ([]byte, error) {
	return odd721.abi.Pack("supportsInterface", id)
}

// UnpackSupportsInterface is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x01ffc9a7.
//
// Solidity: function supportsInterface(bytes4 id) view returns(bool)
func (odd721 *Odd721) UnpackSupportsInterface(data []byte) (bool, error) {
	out, err := odd721.abi.Unpack("supportsInterface", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// Odd721Transfer represents a Transfer event raised by the Odd721 contract.
type Odd721Transfer struct {
	From common.Address
	To   common.Address
	Id   *big.Int
	Raw  *types.Log // Blockchain specific contextual infos
}

const Odd721TransferEventName = "Transfer"

// ContractEventName returns the user-defined event name.
func (Odd721Transfer) ContractEventName() string {
	return Odd721TransferEventName
}

// UnpackTransferEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Transfer(address indexed from, address indexed to, uint256 indexed id)
func (odd721 *Odd721) UnpackTransferEvent(log *types.Log) (*Odd721Transfer, error) {
	event := "Transfer"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != odd721.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(Odd721Transfer)
	if len(log.Data) > 0 {
		if err := odd721.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range odd721.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// Odd721Runtime is the code of a deployed Odd721, in hex, for a genesis.
const Odd721Runtime = "0x608060405234801561000f575f5ffd5b50600436106100b9575f3560e01c80636352211e1161007257806387597eb31161005857806387597eb314610186578063d1bbd49c14610199578063dd62ed3e146101a1575f5ffd5b80636352211e1461016057806370a0823114610173575f5ffd5b8063313ce567116100a2578063313ce567146100fa57806354b249fb146101145780635817816814610135575f5ffd5b806301ffc9a7146100bd578063156e29f6146100e5575b5f5ffd5b6100d06100cb366004610692565b6101b4565b60405190151581526020015b60405180910390f35b6100f86100f33660046106d6565b610235565b005b6101026102e0565b60405160ff90911681526020016100dc565b610127610122366004610706565b6102f7565b6040519081526020016100dc565b610148610143366004610706565b610347565b6040516001600160a01b0390911681526020016100dc565b61014861016e366004610706565b6103a0565b61012761018136600461071d565b61043e565b6100f8610194366004610736565b610533565b610127610563565b6101276101af36600461075e565b6105bf565b5f60017f000000000000000000000000000000000000000000000000000000000000000060058111156101e9576101e961078f565b14806101f857506101f86105d8565b610200575f5ffd5b6301ffc9a760e01b6001600160e01b03198316148061022f57506380ac58cd60e01b6001600160e01b03198316145b92915050565b5f8054600180820183557f290decd9548b62a8d60345a988386fc84ba6bc95484008f6362f93160ef3e56390910184905583825260209081526040808320600290925280832084905581547fffffffffffffffffffffffff0000000000000000000000000000000000000000166001600160a01b038716908117909255518492907fddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef908290a4505050565b5f6102e9610650565b6102f1575f5ffd5b50601290565b5f60037f0000000000000000000000000000000000000000000000000000000000000000600581111561032c5761032c61078f565b14610335575f5ffd5b505f9081526002602052604090205490565b5f60027f0000000000000000000000000000000000000000000000000000000000000000600581111561037c5761037c61078f565b14610385575f5ffd5b505f908152600160205260409020546001600160a01b031690565b5f60027f000000000000000000000000000000000000000000000000000000000000000060058111156103d5576103d561078f565b14158015610415575060057f000000000000000000000000000000000000000000000000000000000000000060058111156104125761041261078f565b14155b801561043657505f828152600160205260409020546001600160a01b031615155b610385575f5ffd5b5f805b5f548110156104ec57826001600160a01b031660015f5f8481548110610469576104696107a3565b5f91825260208083209091015483528201929092526040019020546001600160a01b03161480156104d3575061049d6105d8565b15806104d357504260025f5f84815481106104ba576104ba6107a3565b905f5260205f20015481526020019081526020015f2054115b156104e4576104e1826107cb565b91505b600101610441565b506104f5610650565b1561052e576001600160a01b0382165f9081526003602052604090205461052482670de0b6b3a76400006107e3565b61022f91906107fa565b919050565b6001600160a01b0382165f908152600360205260408120805483929061055a9084906107fa565b90915550505050565b5f61056c6105d8565b610574575f5ffd5b60037f000000000000000000000000000000000000000000000000000000000000000060058111156105a8576105a861078f565b146105b45760096105b7565b600e5b60ff16905090565b5f6105c8610650565b6105d0575f5ffd5b505f92915050565b5f60037f0000000000000000000000000000000000000000000000000000000000000000600581111561060d5761060d61078f565b148061064b575060045b7f000000000000000000000000000000000000000000000000000000000000000060058111156106495761064961078f565b145b905090565b5f807f000000000000000000000000000000000000000000000000000000000000000060058111156106845761068461078f565b148061064b57506001610617565b5f602082840312156106a2575f5ffd5b81356001600160e01b0319811681146106b9575f5ffd5b9392505050565b80356001600160a01b038116811461052e575f5ffd5b5f5f5f606084860312156106e8575f5ffd5b6106f1846106c0565b95602085013595506040909401359392505050565b5f60208284031215610716575f5ffd5b5035919050565b5f6020828403121561072d575f5ffd5b6106b9826106c0565b5f5f60408385031215610747575f5ffd5b610750836106c0565b946020939093013593505050565b5f5f6040838503121561076f575f5ffd5b610778836106c0565b9150610786602084016106c0565b90509250929050565b634e487b7160e01b5f52602160045260245ffd5b634e487b7160e01b5f52603260045260245ffd5b634e487b7160e01b5f52601160045260245ffd5b5f600182016107dc576107dc6107b7565b5060010190565b808202811582820484141761022f5761022f6107b7565b8082018082111561022f5761022f6107b756"
