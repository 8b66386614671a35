// Package fault defines the errors that packages return to each other: an operation, a Kind
// that code branches on, and a cause for people.
//
// The innermost package that understands a failure chooses the Kind. Each package on the way
// up adds its operation once. An error is either returned or handled and logged, never both.
package fault

import (
	"errors"
	"fmt"
)

// Kind classifies a failure. It determines the HTTP status, the problem type and the metric
// label.
type Kind uint8

// The kinds. Internal, the zero value, is for errors that no package has classified.
const (
	Internal     Kind = iota // a bug or a broken disk; an operator must act
	Invalid                  // the request is wrong; do not retry it
	Unauthorized             // missing or wrong credentials
	Forbidden                // denied by a gate or by access rights
	NotFound                 // it does not exist
	Conflict                 // not possible in the current state
	TooLarge                 // over a size limit
	Unsupported              // valid, but not supported
	TooMany                  // rate or concurrency limit; retry later
	Stale                    // the state of the chain is unknown, so access is denied for now
	Unavailable              // something that we depend on is down; retry
	Revoked                  // the right to watch was lost
	Expired                  // the session or login expired; renew it
	Corrupt                  // data does not match its CID, checksum or signature
	SeatsTaken               // the token is held, but all its seats are in use
	Upcoming                 // the video is announced, and has not started
	Changed                  // a write would replace what has changed since its sender read it
)

var names = [...]string{"internal", "invalid", "unauthorized", "forbidden", "not-found", "conflict",
	"too-large", "unsupported", "too-many", "chain-stale", "unavailable", "right-lost", "session-expired", "corrupt", "seats-taken",
	"upcoming", "changed"}

// String returns the stable name in problem types and metric labels.
func (k Kind) String() string {
	if int(k) < len(names) {
		return names[k]
	}
	return names[Internal]
}

// Error is a failure with its operation. Field is the JSON pointer or the name of the wrong
// input, if there is one.
type Error struct {
	Op    string
	Kind  Kind
	Field string
	Err   error
	Says  string // for everybody but operators; empty if all may read the text of Err
}

// Error returns "op: op: cause".
func (e *Error) Error() string {
	if e.Op == "" {
		return e.Err.Error()
	}
	return e.Op + ": " + e.Err.Error()
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// New makes an Error. The message is in lower case, without "failed to", and has the value
// that matters.
func New(op string, k Kind, format string, args ...any) error {
	return &Error{Op: op, Kind: k, Err: fmt.Errorf(format, args...)}
}

// At is New for a wrong input: field is its JSON pointer or name.
func At(op string, k Kind, field, format string, args ...any) error {
	return &Error{Op: op, Kind: k, Field: field, Err: fmt.Errorf(format, args...)}
}

// Wrap adds an operation and keeps the Kind and Field of err. Wrap of nil is nil.
func Wrap(op string, err error) error {
	if err == nil {
		return nil
	}
	return &Error{Op: op, Kind: KindOf(err), Field: FieldOf(err), Err: err}
}

// As adds an operation and sets the Kind. As of nil is nil.
func As(op string, k Kind, err error) error {
	if err == nil {
		return nil
	}
	return &Error{Op: op, Kind: k, Field: FieldOf(err), Err: err}
}

// KindOf returns the Kind of the outermost Error in err's chain, Internal if there is none.
func KindOf(err error) Kind {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Kind
	}
	return Internal
}

// FieldOf returns the Field of the outermost Error, empty if unknown.
func FieldOf(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Field
	}
	return ""
}

// Detail returns the innermost message, without operations. It is for operators; all others get Public.
func Detail(err error) string {
	var e *Error
	for errors.As(err, &e) {
		err = e.Err
	}
	if err == nil {
		return ""
	}
	return err.Error()
}
