package packets

import "encoding/binary"

// ConnectionIDLength is what the quic.Transport must use. quic-go picks IDs at random, and if one is already in
// use, one of the two connections gets no more packets. With its default of four bytes, that happens to about one
// in 100,000 viewers of an edge with 10,000 connections. A client's own first ID has at least eight bytes
// (RFC 9000, 7.2), so seven also tell new connections from known ones.
const ConnectionIDLength = 7

// connectionOf returns the beginning of a packet's destination connection ID, or 0 if the packet is too short.
// A connection is new until the client uses an ID of the edge.
func connectionOf(packet []byte) (id uint32, isNew bool) {
	const idInLongHeader = 6 // after the first byte, the version and the ID's length (RFC 8999, 5.1)
	switch {
	case len(packet) < idInLongHeader+ConnectionIDLength:
		return 0, true
	case packet[0]&0x80 == 0:
		return binary.BigEndian.Uint32(packet[1:]), false
	}
	return binary.BigEndian.Uint32(packet[idInLongHeader:]), packet[idInLongHeader-1] != ConnectionIDLength
}
