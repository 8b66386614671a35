package operator_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestTransactionRemovedByAReorgIsSentAgain(t *testing.T) {
	k := key(t)
	c := startChain(t, k, 31337, true)
	finality, err := operator.ParseFinality("2")
	if err != nil {
		t.Fatal(err)
	}
	op := newOperator(t, c, k, operator.Options{Wait: finality, BumpAfter: 200 * time.Millisecond})
	type result struct {
		made operator.Deployment
		err  error
	}
	done := make(chan result, 1)
	commit := func() model.BlockRef {
		t.Helper()
		b, err := c.Commit()
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	commit()
	go func() {
		made, err := op.Create(context.WithoutCancel(t.Context()), operator.RegistryCode())
		done <- result{made, err}
	}()
	wait.Until(t, "it is in the pool", func() bool { return pendingTip(t, c) != nil })
	commit()
	commit()
	if _, err := c.Fork(2); err != nil {
		t.Fatal(err)
	}
	var r result
	wait.Until(t, "it is final", func() bool {
		commit() // the transaction is missing unless it was sent again
		select {
		case r = <-done:
			return true
		default:
			return false
		}
	})
	if r.err != nil || c.Head().Number < r.made.Block.Number+2 {
		t.Fatalf("%+v at head %d", r, c.Head().Number)
	}
	if v, err := op.Verify(t.Context(), r.made.Contract, model.Address{}); err != nil || v.Kind != "video-registry" {
		t.Errorf("%+v, %v", v, err)
	}
}

func TestFinalityFallsBackToDepthWithoutTheTag(t *testing.T) {
	for name, answer := range map[string]string{
		"Polygon":           `"error":{"code":-32000,"message":"safe block not found"}`,
		"Linea":             `"error":{"code":-39001,"message":"Unknown block"}`,
		"no such parameter": `"error":{"code":-32602,"message":"invalid argument 0: hex string without 0x prefix"}`,
		"nothing":           `"result":null`,
	} {
		t.Run(name, func(t *testing.T) {
			k := key(t)
			c := startChain(t, k, 31337, false)
			wait, err := operator.ParseFinality("safe")
			if err != nil {
				t.Fatal(err)
			}
			late := 3 // reads that a lagging node behind the same address answers
			url := overriding(t, c.URL(), func(method, params string) string {
				switch {
				case strings.Contains(params, `"safe"`):
					return answer
				case method == "eth_getBlockByHash" && late > 0:
					late--
					return `"result":null`
				}
				return ""
			})
			mined, text := make(chan struct{}), make(chan string, 1)
			var once sync.Once
			op, err := operator.NewWith(t.Context(), url, k, operator.Options{Wait: wait, Tell: func(s operator.Step) {
				if strings.Contains(s.String(), "instead") {
					text <- s.String()
					once.Do(func() { close(mined) })
				}
			}})
			if err != nil {
				t.Fatal(err)
			}
			defer op.Close()
			type result struct {
				made operator.Deployment
				err  error
			}
			done := make(chan result, 1)
			go func() {
				made, err := op.Create(t.Context(), operator.RegistryCode())
				done <- result{made, err}
			}()
			select {
			case <-mined:
			case r := <-done:
				t.Fatalf("did not wait: %+v", r)
			}
			for range 70 {
				if _, err := c.Commit(); err != nil {
					t.Fatal(err)
				}
			}
			r := <-done
			if r.err != nil || r.made.Block.Number == 0 || r.made.Block.Time.IsZero() || c.Head().Number < r.made.Block.Number+64 {
				t.Errorf("%+v, %v", r.made, r.err)
			}
			if s := <-text; !strings.Contains(s, "no safe block") || !strings.Contains(s, "64 blocks") {
				t.Errorf("reported %q", s)
			}
		})
	}
}
