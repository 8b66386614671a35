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

// SaleTicketMetaData contains all meta data concerning the SaleTicket contract.
var SaleTicketMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIFreeSale\",\"name\":\"sale\",\"type\":\"address\"},{\"internalType\":\"contractIBurnable\",\"name\":\"pass\",\"type\":\"address\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"}]",
	ID:  "SaleTicket",
	Bin: "0x608060405234801561000f575f5ffd5b5060405161016a38038061016a83398101604081905261002e91610107565b806001600160a01b03166342966c68836001600160a01b0316634e71d92d6040518163ffffffff1660e01b81526004016020604051808303815f875af115801561007a573d5f5f3e3d5ffd5b505050506040513d601f19601f8201168201806040525081019061009e919061013f565b6040518263ffffffff1660e01b81526004016100bc91815260200190565b5f604051808303815f87803b1580156100d3575f5ffd5b505af11580156100e5573d5f5f3e3d5ffd5b505050505050610156565b6001600160a01b0381168114610104575f5ffd5b50565b5f5f60408385031215610118575f5ffd5b8251610123816100f0565b6020840151909250610134816100f0565b809150509250929050565b5f6020828403121561014f575f5ffd5b5051919050565b6008806101625f395ff3fe60806040525f5ffd",
}

// SaleTicket is an auto generated Go binding around an Ethereum contract.
type SaleTicket struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *SaleTicket) GetABI() abi.ABI {
	return c.abi
}

// NewSaleTicket creates a new instance of SaleTicket.
func NewSaleTicket() *SaleTicket {
	parsed, err := SaleTicketMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &SaleTicket{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *SaleTicket) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address sale, address pass) returns()
func (saleTicket *SaleTicket) PackConstructor(sale common.Address, pass common.Address) []byte {
	enc, err := saleTicket.abi.Pack("", sale, pass)
	if err != nil {
		panic(err)
	}
	return enc
}

// SaleTicketRuntime is the code of a deployed SaleTicket, in hex, for a genesis.
const SaleTicketRuntime = "0x60806040525f5ffd"
