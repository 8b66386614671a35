package gatebuilder

import (
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// explorers are the block explorers whose host names their chain.
var explorers = map[string]model.ChainID{
	"etherscan.io": 1, "sepolia.etherscan.io": 11155111, "optimistic.etherscan.io": 10,
	"polygonscan.com": 137, "amoy.polygonscan.com": 80002, "bscscan.com": 56, "testnet.bscscan.com": 97,
	"arbiscan.io": 42161, "sepolia.arbiscan.io": 421614, "basescan.org": 8453, "sepolia.basescan.org": 84532,
	"snowtrace.io": 43114, "snowscan.xyz": 43114, "gnosisscan.io": 100, "lineascan.build": 59144, "sepolia.lineascan.build": 59141,
	"scrollscan.com": 534352, "sepolia.scrollscan.com": 534351,
}

// chainWords are the names of chains in the paths of marketplaces, and the short names of EIP-3770.
var chainWords = map[string]model.ChainID{
	"ethereum": 1, "eth": 1, "mainnet": 1, "sepolia": 11155111, "sep": 11155111,
	"polygon": 137, "matic": 137, "pol": 137, "amoy": 80002,
	"bsc": 56, "bnb": 56, "binance": 56, "bsctestnet": 97,
	"arbitrum": 42161, "arbitrum-one": 42161, "arbitrum_one": 42161, "arb1": 42161, "arbitrum_sepolia": 421614,
	"optimism": 10, "oeth": 10, "optimism_sepolia": 11155420, "base": 8453, "base_sepolia": 84532, "basesep": 84532,
	"avalanche": 43114, "avax": 43114, "fuji": 43113, "gnosis": 100, "gno": 100, "linea": 59144, "scroll": 534352,
}

// chainOfHost returns the chain that a host is about, 0 if it is about several.
func chainOfHost(host string) model.ChainID {
	host = strings.TrimPrefix(host, "www.")
	if id := explorers[host]; id != 0 {
		return id
	}
	if chain, ok := strings.CutSuffix(host, ".blockscout.com"); ok {
		return chainOfWord("", chain)
	}
	return 0
}

// chainOfWord returns the chain that a part of a path names, 0 if it names none. before is the part in front
// of it: a number is only a chain after a word that says so.
func chainOfWord(before, word string) model.ChainID {
	if id := chainWords[strings.ToLower(word)]; id != 0 {
		return id
	}
	switch strings.ToLower(before) {
	case "eip155", "chain", "chainid", "chain_id":
		id, err := strconv.ParseUint(word, 10, 53)
		if err == nil {
			return model.ChainID(id)
		}
	}
	return 0
}
