package rpctest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/model"
)

// Lag describes a node that is some blocks behind the others at one address.
type Lag struct {
	Blocks uint64
	// Methods are the calls that it gets. If there are none, it gets every second request.
	Methods []string
	// IgnoresBlock makes it answer from its own head, whichever block a call names.
	IgnoresBlock bool
}

// gets reports whether a call reaches the lagging node. late is true for every second request.
func (l Lag) gets(c call, late bool) bool {
	if len(l.Methods) == 0 {
		return l.Blocks > 0 && late
	}
	return slices.Contains(l.Methods, c.Method)
}

// text returns a parameter that is a string; empty for any other.
func (c call) text(i int) (s string) {
	if i < len(c.Params) {
		_ = json.Unmarshal(c.Params[i], &s)
	}
	return s
}

// transaction decodes the parameter of eth_sendRawTransaction.
func (c call) transaction() (*types.Transaction, error) {
	raw, err := hexutil.Decode(c.text(0))
	if err != nil {
		return nil, err
	}
	tx := new(types.Transaction)
	return tx, tx.UnmarshalBinary(raw)
}

// lag answers as a lagging node would, or returns nil after it has changed the call into the one that such a node
// would make.
func (p *Proxy) lag(c *call, l Lag) []byte {
	head := p.lower(l.Blocks)
	switch c.Method {
	case "eth_blockNumber":
		return c.result(string(head))
	case "eth_getTransactionReceipt":
		return p.hideReceipt(*c, l.Blocks)
	case "eth_call", "eth_estimateGas", "eth_getTransactionCount", "eth_getCode", "eth_getBalance":
		// The block is their second parameter.
		switch block := c.text(1); {
		case len(c.Params) == 1:
			c.Params = append(c.Params, head)
		case block == "latest" || block == "pending" || l.IgnoresBlock:
			c.Params[1] = head
		case number(block) > number(strings.Trim(string(head), `"`)):
			return c.refuse(-32000, "header not found")
		}
	}
	return p.lacks(c, l.Blocks)
}

// hideReceipt answers null if a receipt is in one of the newest blocks; otherwise it returns nil.
func (p *Proxy) hideReceipt(c call, newest uint64) []byte {
	var answer struct{ Result struct{ BlockNumber string } }
	asked, _ := json.Marshal(c) // it was decoded from JSON
	raw, err := p.forward(asked)
	if err != nil || json.Unmarshal(raw, &answer) != nil {
		return nil
	}
	block := answer.Result.BlockNumber
	if block == "" || number(block) > number(strings.Trim(string(p.lower(newest)), `"`)) {
		return c.result("null")
	}
	return nil
}

// earlyReceipt answers with another block hash if a receipt is in the newest block.
func (p *Proxy) earlyReceipt(c call, hash model.Hash) []byte {
	var answer struct {
		Result struct{ BlockNumber, BlockHash string }
	}
	asked, _ := json.Marshal(c) // it was decoded from JSON
	raw, err := p.forward(asked)
	if err != nil || json.Unmarshal(raw, &answer) != nil {
		return nil
	}

	if answer.Result.BlockNumber != strings.Trim(string(p.lower(0)), `"`) {
		return raw
	}
	return bytes.ReplaceAll(raw, []byte(answer.Result.BlockHash), []byte(hash.String()))
}

// paymentFault answers a call about a transaction as the fault requires; nil if the node answers it.
func (p *Proxy) paymentFault(c *call, f Fault) []byte {
	if f.Lag.gets(*c, f.late) {
		if answer := p.lag(c, f.Lag); answer != nil {
			return answer
		}
	}
	switch {
	case f.EarlyReceipts && c.Method == "eth_getTransactionReceipt":
		return p.earlyReceipt(*c, f.EarlyHash)
	case f.EarlyReceipts && c.text(1) != "pending":
		return p.lag(c, Lag{Blocks: 1})
	case f.LateReceipts > 0 && c.Method == "eth_getTransactionReceipt":
		return p.hideReceipt(*c, f.LateReceipts)
	case f.Swallows && c.Method == "eth_sendRawTransaction":
		if tx, err := c.transaction(); err == nil {
			return c.result(`"` + tx.Hash().Hex() + `"`)
		}
	}
	return nil
}

// addGas raises the estimate in an answer.
func addGas(c call, answer []byte, gas uint64) []byte {
	var a struct{ Result string }
	if json.Unmarshal(answer, &a) != nil || a.Result == "" {
		return answer
	}
	return c.result(fmt.Sprintf(`"%#x"`, number(a.Result)+gas))
}
