package payee

import (
	"slices"
	"strings"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/internal/model"
)

// hasNoOwner reports whether an address is reserved, or is used to burn. Nobody can find a key for such long patterns.
func hasNoOwner(a model.Address) bool {
	prefixes := []string{
		"0x00000000000000000000000000000000", // zero, 0x…dEaD, precompiles and most system contracts
		"0x42000000000000000000000000000000", // the OP Stack's predeploys
		"0xdead0000000000000000",
		"0xdeaddeaddeaddeaddead",
		"0xeeeeeeeeeeeeeeeeeeee", // stands for the chain's coin (ERC-7528)
		"0xffffffffffffffffffff",
	}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(a.String(), prefix) })
}

// isSharedContract reports whether an address is that of a helper which is the same on most chains. People copy these
// from their transactions. Money there is stuck, or free for anybody to take.
func isSharedContract(a model.Address) bool {
	const ethereum = 1
	usedByUs := []model.Address{
		chains.Multicall(), chains.Factory(), chains.AccountRegistry(), chains.DelegateRegistry(ethereum),
		payer.Minter(),
	}
	usedByWallets := []string{
		"0x000000000022d473030f116ddee9f6b43ac78ba3", // Permit2
		"0x5ff137d4b0fdcd49dca30c7cf57e578a026d2789", // the EntryPoint of ERC-4337, version 0.6
		"0x0000000071727de22e5e9d8baf0edac6f37da032", // 0.7
		"0x4337084d9e255ff0702461cf8895ce9e3b5ff108", // 0.8
	}
	return slices.Contains(usedByUs, a) || slices.Contains(usedByWallets, a.String())
}
