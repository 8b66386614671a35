package sender

import (
	"context"
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
)

// answer is an error of a node.
type answer struct {
	code int
	text string
}

func (a answer) Error() string  { return a.text }
func (a answer) ErrorCode() int { return a.code }

func TestAnswersOfNodesAreUnderstood(t *testing.T) {
	for want, texts := range map[verdict][]string{
		accepted:   {"already known", "AlreadyKnown", "Known transaction", "transaction already imported"},
		wrongNonce: {"nonce too low: next nonce 185, tx nonce 184", "nonce too high", "OldNonce"},
		underpriced: {"replacement transaction underpriced", "max fee per gas less than block base fee", "ReplacementNotAllowed",
			"transaction gas price below minimum: gas tip cap 1, minimum needed 7", "Gas price below configured minimum gas price", "FeeTooLow"},
		poolFull: {"txpool is full", "account limit exceeded", "in-flight transaction limit reached for delegated accounts"},
		noFunds: {"insufficient funds for gas * price + value", "InsufficientFunds", "Upfront cost exceeds account balance",
			"not enough funds for gas"},
		rejected:   {"intrinsic gas too low", "exceeds block gas limit", "unknown transaction type"},
		unanswered: {"request timed out", "upstream connect error"},
	} {
		for _, text := range texts {
			if got := verdictOf(answer{-32000, text}); got != want {
				t.Errorf("%q: verdict %d, want %d", text, got, want)
			}
		}
	}
	for _, err := range []error{context.DeadlineExceeded, answer{codeInternal, "bad gateway"}, rpc.Refused(answer{-32005, "limit exceeded"})} {
		if got := verdictOf(err); got != unanswered {
			t.Errorf("%v: verdict %d, although the node may have the transaction", err, got)
		}
	}
}
