package trialplay

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// wrong is an answer that no load or outage explains, in words for operators.
type wrong string

func (w wrong) Error() string { return string(w) }

const (
	admittedStranger wrong = "admitted a wallet without the right"
	admittedGuest    wrong = "admitted a viewer who had not signed in"
	refusedHolder    wrong = "refused a wallet with the right"
	keptServing      wrong = "kept serving a wallet that lost the right"
)

// errBytes is the error of a file with other content than it should have.
var errBytes = errors.New("had wrong bytes")

// record collects the outcomes of a sequence of requests. Not for concurrent use.
type record struct {
	ctx      context.Context
	timeout  time.Duration
	requests []model.TrialRequest
	timedOut bool // the remaining requests are skipped, so that a play at a hung node ends soon
}

// try makes one request, records its outcome, and reports whether it was good. What names it for operators.
func (r *record) try(step, protocol, what string, do func(context.Context) error) bool {
	took, err := r.timed(do)
	return r.add(step, protocol, what, took, err)
}

// errSkipped is the error of a request that says nothing about the node.
var errSkipped = errors.New("skipped")

// timed makes one request within the timeout.
func (r *record) timed(do func(context.Context) error) (time.Duration, error) {
	if r.timedOut || r.ctx.Err() != nil {
		return 0, errSkipped
	}
	begun := time.Now()
	ctx, cancel := context.WithTimeout(r.ctx, r.timeout)
	defer cancel()
	err := do(ctx)
	took := time.Since(begun)
	switch _, isWrong := errors.AsType[wrong](err); {
	case isWrong || errors.Is(err, errBytes):
	case r.ctx.Err() != nil:
		err = errSkipped
	case took >= r.timeout:
		r.timedOut, err = true, fmt.Errorf("no answer within %v", r.timeout)
	}
	return took, err
}

// add records an outcome, and reports whether it was good.
func (r *record) add(step, protocol, what string, took time.Duration, err error) bool {
	if errors.Is(err, errSkipped) {
		return false
	}
	out := model.TrialRequest{Step: step, Protocol: protocol, Took: took}
	if w, ok := errors.AsType[wrong](err); ok {
		out.Problem, out.Wrong = string(w), true
	} else if errors.Is(err, errBytes) {
		out.Problem, out.Wrong = what+" "+errBytes.Error(), true
	} else if err != nil {
		out.Problem = what + ": " + fault.Detail(err)
	}
	r.requests = append(r.requests, out)
	return err == nil
}
