package main

import (
	"encoding/hex"
	"math/big"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
)

// A relic is a token of a collection older than ERC-721, whose Transfer event has no indexed
// fields, like that of CryptoKitties. Anybody may transfer one.

// relicCode is the collection: ownerOf(id) reads slot id. Any other call is treated as
// transfer(to, id) and logs the old holder, the new holder and the token.
func relicCode() []byte {
	topic := hex.EncodeToString(crypto.Keccak256([]byte("Transfer(address,address,uint256)")))
	return deploying(common.FromHex("6000" + "35" + "60e0" + "1c" + "636352211e" + "14" + "6050" + "57" + // ownerOf? go to 0x50
		"6024" + "35" + "54" + "6000" + "52" + // old holder
		"6004" + "35" + "6020" + "52" + // new holder
		"6024" + "35" + "6040" + "52" + // token
		"6004" + "35" + "6024" + "35" + "55" +
		"7f" + topic + "6060" + "6000" + "a1" + "00" +
		"5b" + "6004" + "35" + "54" + "6000" + "52" + "6020" + "6000" + "f3"))
}

// drawRelic transfers or creates one.
func (w *world) drawRelic(who, to int, n *big.Int, on calling) (int, transfer) {
	return on(who, w.relics, handing(w.wallet(to), n), "hands relic %v to %d", n, to)
}
