// Package events decodes the contract events that may change who owns or may use a token, or which
// wallets are linked by a delegation:
//
//   - Transfer of ERC-721 and ERC-20;
//   - ConsecutiveTransfer of ERC-2309, the only event of some collections at minting;
//   - TransferSingle and TransferBatch of ERC-1155;
//   - UpdateUser of ERC-4907, which names only the new user;
//   - SubscriptionUpdate of ERC-5643, which names no wallet;
//   - the events of CryptoPunks;
//   - the events of the delegation registry, where From delegates to To, or revokes the delegation.
//
// An event only triggers a read of the chain. So decoding is lenient: any event that may concern a
// wallet is passed on.
package events

import (
	"math/big"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// topicTransfer is keccak256("Transfer(address,address,uint256)"), ERC-721 and ERC-20. ERC-20
// does not index the amount, so its logs have three topics.
func topicTransfer() model.Hash {
	return model.Hash{0xdd, 0xf2, 0x52, 0xad, 0x1b, 0xe2, 0xc8, 0x9b, 0x69, 0xc2, 0xb0, 0x68, 0xfc, 0x37, 0x8d, 0xaa,
		0x95, 0x2b, 0xa7, 0xf1, 0x63, 0xc4, 0xa1, 0x16, 0x28, 0xf5, 0x5a, 0x4d, 0xf5, 0x23, 0xb3, 0xef}
}

// topicConsecutiveTransfer is keccak256("ConsecutiveTransfer(uint256,uint256,address,address)"),
// ERC-2309.
func topicConsecutiveTransfer() model.Hash {
	return model.Hash{0xde, 0xaa, 0x91, 0xb6, 0x12, 0x3d, 0x06, 0x8f, 0x58, 0x21, 0xd0, 0xfb, 0x06, 0x78, 0x46, 0x3d,
		0x1a, 0x8a, 0x60, 0x79, 0xfe, 0x8a, 0xf5, 0xde, 0x3c, 0xe5, 0xe8, 0x96, 0xdc, 0xf9, 0x13, 0x3d}
}

// Topics returns the first topics of the events that Decode understands.
func Topics() []model.Hash {
	return []model.Hash{topicTransfer(), topicConsecutiveTransfer(), topicUpdateUser(), topicSubscriptionUpdate(), topicTransferSingle(), topicTransferBatch(),
		topicDelegateAll(), topicDelegateContract(), topicDelegateERC721(), topicDelegateERC20(), topicDelegateERC1155(), topicPunkTransfer(), topicPunkBought(), topicPunkAssign()}
}

// ReceivedTopics returns the first topics of the events whose third topic is the wallet that
// receives a token, to own or to use.
func ReceivedTopics() []model.Hash { return []model.Hash{topicTransfer(), topicUpdateUser()} }

// topicUpdateUser is keccak256("UpdateUser(uint256,address,uint64)"), ERC-4907.
func topicUpdateUser() model.Hash {
	return model.Hash{0x4e, 0x06, 0xb4, 0xe7, 0x00, 0x0e, 0x65, 0x90, 0x94, 0x29, 0x9b, 0x35, 0x33, 0xb4, 0x7b, 0x6a,
		0xa8, 0xad, 0x04, 0x8e, 0x95, 0xe8, 0x72, 0xd2, 0x3d, 0x1f, 0x4e, 0xe5, 0x5a, 0xf8, 0x9c, 0xfe}
}

// topicSubscriptionUpdate is keccak256("SubscriptionUpdate(uint256,uint64)"), ERC-5643.
func topicSubscriptionUpdate() model.Hash {
	return model.Hash{0x2e, 0xc2, 0xbe, 0x2c, 0x4b, 0x90, 0xc2, 0xcf, 0x13, 0xec, 0xb6, 0x75, 0x1a, 0x24, 0xda, 0xed,
		0x6b, 0xb7, 0x41, 0xae, 0x5e, 0xd3, 0xf7, 0x37, 0x1a, 0xab, 0xf9, 0x40, 0x2f, 0x6d, 0x62, 0xe8}
}

// Decode decodes a log of a block; false if it is not one of our events. A ConsecutiveTransfer
// becomes one change with the first token of its range. That suffices, because sessions are found
// by contract and wallet, and the decision reads the chain.
//
// Logs that deviate from their standard are decoded as well as possible. If they do not tell which
// wallets are concerned, the change names no wallet and no token (its ID is empty). It then means
// that something moved at the contract.
func Decode(l rpc.Log, block model.BlockRef) (model.OwnershipChange, bool) {
	if len(l.Topics) == 0 {
		return model.OwnershipChange{}, false
	}
	known := layouts()[l.Topics[0]]
	if known == nil {
		return model.OwnershipChange{}, false
	}
	m, _, ok := decode(known, l)
	if !ok {
		m = change{}
	}
	return model.OwnershipChange{Block: block, LogIndex: l.Index, Token: model.TokenRef{Chain: block.Chain, Contract: l.Address, ID: m.id}, From: m.from, To: m.to}, true
}

// isERC20Transfer distinguishes ERC-20's Transfer from ERC-721's.
func isERC20Transfer(l rpc.Log) bool { return l.Topics[0] == topicTransfer() && len(l.Topics) == 3 }

// topicCount returns how many topics an event has by its standard, including its own.
func topicCount(event model.Hash) int {
	switch event {
	case topicSubscriptionUpdate(), topicPunkAssign():
		return 2
	case topicUpdateUser(), topicDelegateAll():
		return 3
	}
	return 4
}

// ReceivedToken returns the token of a log that ReceivedTopics selects.
func ReceivedToken(l rpc.Log) (id string, ok bool) {
	switch {
	case len(l.Topics) == 4 && l.Topics[0] == topicTransfer():
		return decimal(l.Topics[3]), true
	case len(l.Topics) == 3 && l.Topics[0] == topicUpdateUser():
		return decimal(l.Topics[1]), true
	}
	return "", false
}

func address(topic model.Hash) model.Address { return model.Address(topic[12:]) }

func decimal(topic model.Hash) string { return new(big.Int).SetBytes(topic[:]).String() }
