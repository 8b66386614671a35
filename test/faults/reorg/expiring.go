package main

import (
	"encoding/hex"

	"github.com/ethereum/go-ethereum/common"
)

// leased is the length of a lease in blocks.
const leased = 8

// leaseCode is a collection whose tokens expire without a transaction: transfer(to, id) gives a
// token for some blocks. After that, ownerOf(id) reverts, like an expired ENS name, and balanceOf
// no longer counts token 1, like an Unlock key. Leases end at a block number and not at a time, so
// that the result depends only on the seed.
func leaseCode() []byte {
	return deploying(common.FromHex("6000" + "35" + "60e0" + "1c" +
		"80" + "636352211e" + "14" + "6028" + "57" + // ownerOf? go to 0x28
		"80" + "6370a08231" + "14" + "6045" + "57" + // balanceOf? go to 0x45
		"63a9059cbb" + "14" + "605b" + "57" + // transfer? go to 0x5b
		"6000" + "6000" + "fd" +
		"5b" + "6004" + "35" + "80" + "6040" + "01" + "54" + "43" + "10" + "603b" + "57" + // before its end? go to 0x3b
		"6000" + "6000" + "fd" +
		"5b" + "54" + "6000" + "52" + "6020" + "6000" + "f3" +
		"5b" + "6001" + "54" + "6004" + "35" + "14" + "6041" + "54" + "43" + "10" + "16" + "6000" + "52" + "6020" + "6000" + "f3" +
		"5b" + "6004" + "35" + "6024" + "35" + "55" + // holder
		"43" + "60" + hex.EncodeToString([]byte{leased}) + "01" + "6024" + "35" + "6040" + "01" + "55" + "00")) // end block
}
