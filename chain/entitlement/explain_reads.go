package entitlement

import (
	"fmt"
	"math/big"
	"strings"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// String formats a read for people: ownerOf(7).
func (r read) String() string {
	switch r.kind {
	case codeRead:
		return "code"
	case receivedRead, rentedRead:
		return "tokens ever received by " + evm.Checksum(model.Address([]byte(r.data)))
	case timeRead:
		return "time"
	}
	if len(r.data) < 4 || (len(r.data)-4)%word != 0 {
		return fmt.Sprintf("call 0x%x", r.data)
	}
	name, args := r.functionName()
	var shown []string
	for i := 4; i < len(r.data); i += word {
		w := []byte(r.data[i : i+word])
		if a, ok := addressOf(w); ok && args == "address" {
			shown = append(shown, evm.Checksum(a))
		} else {
			shown = append(shown, new(big.Int).SetBytes(w).String())
		}
		args = "" // only the first argument can be an address
	}
	return name + "(" + strings.Join(shown, ", ") + ")"
}

// functionName returns the function's name, and whether its first argument is an address.
func (r read) functionName() (name, first string) {
	switch r.data[:4] {
	case balanceOf(model.Wallet{})[:4], balanceOfID(model.Wallet{}, "0")[:4]:
		return "balanceOf", "address"
	case getIncomingDelegations(model.Wallet{})[:4]:
		return "getIncomingDelegations", "address"
	case ownerOf("0")[:4]:
		return "ownerOf", ""
	case userOf("0")[:4]:
		return "userOf", ""
	case userExpires("0")[:4]:
		return "userExpires", ""
	case expiresAt("0")[:4]:
		return "expiresAt", ""
	case keyExpiration("0")[:4]:
		return "keyExpirationTimestampFor", ""
	case punkOwner("0")[:4]:
		return "punkIndexToAddress", ""
	}
	return fmt.Sprintf("0x%x", r.data[:4]), ""
}

// describeResult formats a result for people.
func (r read) describeResult(res rpc.Result) string {
	if r.kind == callRead {
		res = firstWord(res)
	}
	switch {
	case res.Err != nil:
		return "unknown: the provider does not keep the state of this block"
	case res.Reverted:
		return "reverted"
	case r.isTokenList():
		return count(big.NewInt(int64(len(res.Data)/word)), "token")
	case len(res.Data) == 0:
		return "empty: no such contract"
	case r.kind == largeRead:
		list, ok := decodeDelegations(res.Data)
		if !ok {
			return "not a list of delegations"
		}
		return count(big.NewInt(int64(len(list))), "delegation")
	case r.kind == codeRead:
		if b, ok := decodeBinding(res.Data, chainAccount{r.chain, r.contract}); ok {
			return fmt.Sprintf("account of token %s of %s", b.token, evm.Checksum(b.contract))
		}
		return "not a token-bound account"
	case len(res.Data) != word:
		return fmt.Sprintf("%d bytes", len(res.Data))
	}
	name, _ := r.functionName()
	switch name {
	case "ownerOf", "userOf", "punkIndexToAddress":
		if a, ok := addressOf(res.Data); ok {
			return evm.Checksum(a)
		}
	case "userExpires", "expiresAt", "keyExpirationTimestampFor":
		if t, ok := decodeTime(res); ok && t.Unix() != 0 {
			return fmt.Sprintf("%v (%s)", new(big.Int).SetBytes(res.Data), t.Format(time.RFC3339))
		}
	}
	return new(big.Int).SetBytes(res.Data).String()
}

// listReads lists the reads behind an answer, at the heads and, if the gate requires
// confirmations, at the confirmed blocks. omitted is how many more there are.
func (s evaluation) listReads(g model.Gate) (out []model.ChainRead, omitted int) {
	list := func(sheet *factView, at map[model.ChainID]model.BlockRef, confirms bool) {
		for _, r := range sheet.lookedUp {
			b, there := at[r.chain]
			if !there || r.kind == timeRead || r.kind == seenRead || r.isProbe() {
				continue
			}
			if len(out) == maxListedReads {
				omitted++
				continue
			}
			res := sheet.facts[r]
			out = append(out, model.ChainRead{Block: b, Contract: r.contract, Call: r.String(), Answer: r.describeResult(res), Data: res.Data, Confirms: confirms})
		}
	}
	heads, olds := map[model.ChainID]model.BlockRef{}, map[model.ChainID]model.BlockRef{}
	for _, at := range s.points {
		heads[at.head.Chain] = at.head
		if g.Confirmations[at.head.Chain] > 0 {
			olds[at.confirmed.Chain] = at.confirmed
		}
	}
	list(s.facts, heads, false)
	list(s.confirmedFacts, olds, true)
	return out, omitted
}

// maxListedReads bounds the reads that an explanation lists.
const maxListedReads = 400
