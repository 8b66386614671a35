package rpc

import (
	"errors"
	"fmt"
	"strings"

	gethrpc "github.com/ethereum/go-ethereum/rpc"
)

// IsPruned reports whether a provider failed because it no longer has the state of an old block.
// There is no common error code for it. Only what the provider said counts: the rest of an error may
// have its address in it, such as archive.example.org.
func IsPruned(err error) bool {
	var status gethrpc.HTTPError
	said := ""
	if answer, ok := errors.AsType[gethrpc.Error](err); ok {
		said = answer.Error()
	} else if errors.As(err, &status) && len(status.Body) <= maxPlainBody {
		said = string(status.Body)
	}
	return classifyError("", err) == classPruned || containsAny(strings.ToLower(said), prunedPhrases)
}

// refusedError means that a provider accepts no more calls for now.
type refusedError struct {
	error
	class errorClass // of the provider's own error, if there is one
}

// Unwrap returns the cause.
func (r refusedError) Unwrap() error { return r.error }

// Refused marks an error to mean that the provider accepts no more calls for now, so that callers
// use another provider.
func Refused(err error) error { return refusedError{error: err} }

// IsRefused reports whether a provider accepts no more calls for now: it said so, it refuses the key,
// its budget is used up, or its circuit breaker is open.
func IsRefused(err error) bool {
	var r refusedError
	return errors.As(err, &r)
}

// IsExhausted reports whether the provider's quota for the day or month is used up. IsRefused is
// then true as well.
func IsExhausted(err error) bool {
	var r refusedError
	return errors.As(err, &r) && r.class == classQuotaExhausted
}

// IsAnswer reports whether the provider itself returned the error. Unless IsRefused is true as
// well, it refuses only this request.
func IsAnswer(err error) bool {
	var answer gethrpc.Error
	return errors.As(err, &answer)
}

// IsResponseTooLarge reports whether a response exceeded our limit.
func IsResponseTooLarge(err error) bool { return errors.Is(err, errTooLarge) }

// IsBlockUnavailable reports whether a provider lacks that part of the chain, because it was
// pruned or is not there yet. A smaller request would fail too.
func IsBlockUnavailable(err error) bool {
	m := classifyError("", err)
	return m == classBehind || m == classPruned
}

// IsBehind reports whether a provider does not have a block yet. Another node behind the same
// address may have it, and this one will soon.
func IsBehind(err error) bool { return classifyError("", err) == classBehind }

// IsRangeTooLarge reports whether a log query covered too many blocks or had too many results.
func IsRangeTooLarge(err error) bool {
	m := classifyError("", err)
	return m == classRangeTooLarge || m == classBatchTooLong // HTTP 413 is used for both
}

// errBlockMissing means that a node did not prove that it has a block.
var errBlockMissing = errors.New("the node does not have the block yet")

func blockMissing(cause error, format string, args ...any) error {
	return errors.Join(fmt.Errorf(format+": %w", append(args, errBlockMissing)...), cause)
}

// BlockMissing marks an error to mean that a node did not prove that it has a block.
func BlockMissing(cause error) error { return errors.Join(errBlockMissing, cause) }

// IsBlockMissing reports whether a node lacks a block, or did not prove that it has it: the node
// lags, or follows another branch. Another node may have the block, and this one may soon.
func IsBlockMissing(err error) bool {
	return errors.Is(err, errBlockMissing) || IsBehind(err)
}

// rangeError is an error of a log query over several blocks.
type rangeError struct{ error }

// Unwrap returns the cause.
func (r rangeError) Unwrap() error { return r.error }

// isBareLimit reports whether a provider says that some limit is exceeded, but not which. For a
// log query over a range, the limit is as likely about the range as about the rate, so it does not
// count as a refusal.
func isBareLimit(err error) bool {
	var answer gethrpc.Error
	if !errors.As(err, &answer) || answer.ErrorCode() != codeLimitExceeded {
		return false
	}
	text := strings.ToLower(answer.Error())
	return !containsAny(text, ratePhrases) && !containsAny(text, quotaPhrases)
}

// markRefused marks errors by which a provider refuses further calls. The text of a contract's
// revert never counts.
func markRefused(method string, err error) error {
	switch class := classifyError(method, err); class {
	case classRateLimited:
		var r rangeError
		if errors.As(err, &r) && isBareLimit(err) {
			return err
		}
		return Refused(err)
	case classQuotaExhausted, classKeyRefused:
		return refusedError{error: err, class: class}
	}
	return err
}
