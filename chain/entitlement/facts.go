package entitlement

import (
	"math/big"
	"slices"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// kind is the kind of a read.
type kind uint8

const (
	callRead     kind = iota // a contract call
	largeRead                // a contract call whose cost anybody can raise for one wallet
	codeRead                 // the code of the account that contract is
	receivedRead             // the tokens of contract that the wallet in data may own
	rentedRead               // the same for those that it may rent
	seenRead                 // those of receivedRead that the watcher knows without a request
	timeRead                 // the chain's time
)

// read is one thing to read from a chain; facts are the results at one block per chain.
type (
	read struct {
		chain    model.ChainID
		contract model.Address
		data     string
		kind     kind
	}
	facts map[read]rpc.Result
)

// largeReadGas is enough for some 600 delegations. A longer list cannot be read.
const largeReadGas = 10_000_000

// call returns the read as an eth_call at a block. Valid only if isCall.
func (r read) call(block model.Hash) rpc.Call {
	switch r.kind {
	case largeRead:
		return rpc.Call{Block: block, To: r.contract, Data: []byte(r.data), Gas: largeReadGas}
	case codeRead:
		return rpc.Call{Block: block, Data: readCode(r.contract)}
	}
	return rpc.Call{Block: block, To: r.contract, Data: []byte(r.data)}
}

// isCall reports whether the read is an eth_call.
func (r read) isCall() bool { return r.kind <= codeRead }

// isTokenList reports whether the read is a search for a wallet's tokens.
func (r read) isTokenList() bool { return r.kind == receivedRead || r.kind == rentedRead }

// factView gives one evaluation access to the facts at one block per chain. It records which facts
// were looked up; the missing ones are read, and the rules are evaluated again.
type factView struct {
	facts    facts
	natures  natures
	lookedUp []read // each once
	seen     map[read]bool

	delegated map[read][]delegation          // decoded already
	bindings  map[chainAccount]binding       // of the accounts that the gate names
	accounts  map[accountsKey][]chainAccount // by entry of the gate
	codeReads int                            // how many accounts' code was looked up
}

func newFactView(f facts) *factView {
	return &factView{facts: f, seen: map[read]bool{}, delegated: map[read][]delegation{}, bindings: map[chainAccount]binding{}, accounts: map[accountsKey][]chainAccount{}}
}

// lookup returns a fact, or an empty result if it is not known yet.
func (s *factView) lookup(r read) rpc.Result {
	if !s.seen[r] {
		s.seen[r] = true
		s.lookedUp = append(s.lookedUp, r)
	}
	return s.facts[r]
}

// hasFailedRead reports whether a fact that was looked up could not be read.
func (s *factView) hasFailedRead() bool {
	return slices.ContainsFunc(s.lookedUp, func(r read) bool { return s.facts[r].Err != nil })
}

// missingFacts lists, each once, the facts that were looked up and are not known.
func missingFacts(sheets ...*factView) (out []read) {
	seen := map[read]bool{}
	for _, s := range sheets {
		for _, r := range s.lookedUp {
			if _, known := s.facts[r]; !known && !seen[r] {
				seen[r] = true
				out = append(out, r)
			}
		}
	}
	return out
}

// readWord looks up a call that returns one word. The zero address has no contract, and rpc would
// run the data as code.
func (s *factView) readWord(chain model.ChainID, contract model.Address, data string) rpc.Result {
	if contract.IsZero() {
		return rpc.Result{}
	}
	return firstWord(s.lookup(read{chain, contract, data, callRead}))
}

// firstWord cuts a result to its first word, as ABI decoders do. It leaves an encoded byte string
// alone: contracts that answer any call return one.
func firstWord(res rpc.Result) rpc.Result {
	if len(res.Data) > word && !isBytes(res.Data) {
		res.Data = res.Data[:word]
	}
	return res
}

// isBytes reports whether data is an ABI-encoded byte string.
func isBytes(data []byte) bool {
	size := len(data) - 2*word
	return size >= 0 && isUint8(data[:word], word) && new(big.Int).SetBytes(data[word:2*word]).Cmp(big.NewInt(int64(size))) <= 0
}

// receivedTokens returns the tokens of a contract that a wallet may have; k is receivedRead, rentedRead or seenRead.
func (s *factView) receivedTokens(chain model.ChainID, contract model.Address, w model.Wallet, k kind) (ids []string) {
	res := s.lookup(read{chain, contract, string(w[:]), k})
	for data := res.Data; len(data) >= word; data = data[word:] {
		ids = append(ids, new(big.Int).SetBytes(data[:word]).String())
	}
	return ids
}

// tokenListFact encodes a list of tokens as a fact.
func tokenListFact(ids []string) rpc.Result {
	var data []byte
	for _, id := range ids {
		if n, ok := new(big.Int).SetString(id, 10); ok && n.Sign() >= 0 && n.BitLen() <= 8*word {
			data = append(data, n.FillBytes(make([]byte, word))...)
		}
	}
	return rpc.Result{Data: data}
}
