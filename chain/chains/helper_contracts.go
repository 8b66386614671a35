package chains

import "github.com/streamgate/streamgate/internal/model"

// Helper is a third-party contract that has the same address on most chains. Before we use it, its
// code is compared with the code that its authors deployed.
type Helper struct {
	Name string
	At   model.Address
	// Code has the hashes of trusted code; empty if any code will do, because the contract needs
	// no more trust than those that gates name.
	Code []model.Hash
	// Without explains what happens if the contract is missing or has other code, and what to do.
	Without string
}

// factoryCodeHash and accountRegistryHash are the hashes of FactoryCode, and of the registry's
// code in ERC-6551 (which with its salt gives the registry's address).
func factoryCodeHash() model.Hash {
	return model.Hash{0x2f, 0xa8, 0x6a, 0xdd, 0x0a, 0xed, 0x31, 0xf3, 0x3a, 0x76, 0x2c, 0x9d, 0x88, 0xe8, 0x07, 0xc4,
		0x75, 0xbd, 0x51, 0xd0, 0xf5, 0x2b, 0xd0, 0x95, 0x57, 0x54, 0xb2, 0x60, 0x8f, 0x7e, 0x49, 0x89}
}

func accountRegistryHash() model.Hash {
	return model.Hash{0xda, 0x1d, 0x5b, 0x06, 0xe5, 0x79, 0xf9, 0xe4, 0x2e, 0x59, 0xb0, 0x0f, 0xbc, 0x22, 0x93, 0x98,
		0x96, 0xec, 0xb3, 0x8d, 0xc8, 0x83, 0x0d, 0x40, 0xde, 0x0a, 0x25, 0x08, 0xfe, 0xcd, 0x67, 0x35}
}

// devAccountRegistryHash is the hash of the stand-in in the dev chain's genesis
// (contracts/src/mocks/AccountRegistry.sol).
func devAccountRegistryHash() model.Hash {
	return model.Hash{0x71, 0xdc, 0x98, 0x4c, 0x16, 0x2e, 0xc0, 0x4d, 0xd5, 0xda, 0x8c, 0xa5, 0x56, 0x28, 0x8e, 0x21,
		0xff, 0x63, 0xf2, 0x5a, 0x2d, 0x4d, 0xe1, 0xb4, 0x13, 0xa7, 0xcf, 0x80, 0x4b, 0xe9, 0xe4, 0x1f}
}

// Helpers lists the helper contracts that we use on the chain.
func (c Chain) Helpers() []Helper {
	accounts := []model.Hash{accountRegistryHash()}
	if c.ID == devChain {
		accounts = append(accounts, devAccountRegistryHash())
	}
	return []Helper{
		{"Multicall3", Multicall(), c.MulticallCode,
			"calls include its code if the provider allows it, and are otherwise not batched: slower, but no action is needed"},
		{"CREATE2 deployer", Factory(), []model.Hash{factoryCodeHash()},
			"'streamgate contract deploy' cannot use the same address as on other chains: send the deployer's well-known transaction, or deploy with --plain"},
		{"delegate registry", c.Delegations, nil,
			"gates with delegates find no vaults on this chain: set chains[].delegate_registry if it has another address"},
		{"ERC-6551 registry", AccountRegistry(), accounts,
			"there are no token-bound accounts on this chain: anybody can deploy the registry with the transaction in ERC-6551"},
	}
}
