package groupcommit_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/process/groupcommit"
)

func TestWaitingWritesAreMergedExceptAfterAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var written [][]int
		var release chan struct{}
		w := groupcommit.New(3, func(items []int) error {
			<-release
			if written = append(written, items); slices.Contains(items, 0) {
				return errors.New("failed")
			}
			return nil
		})
		// together makes the calls while the first one is being written.
		together := func(want string, calls ...[]int) {
			t.Helper()
			written, release = nil, make(chan struct{})
			errs := make([]error, len(calls))
			for i, items := range calls {
				go func() { errs[i] = w.Write(items) }()
				synctest.Wait()
			}
			close(release)
			synctest.Wait()
			if got := fmt.Sprint(written, errs); got != want {
				t.Errorf("writes and errors are %s, want %s", got, want)
			}
		}
		together("[[1] [2 3 4] [5] [6 7 8 9]] [<nil> <nil> <nil> <nil> <nil>]", []int{1}, []int{2}, []int{3, 4}, []int{5}, []int{6, 7, 8, 9})
		together("[[1] [2 0]] [<nil> failed failed]", []int{1}, []int{2}, []int{0})
		together("[[1] [2] [0]] [<nil> <nil> failed]", []int{1}, []int{2}, []int{0})
		time.Sleep(time.Minute)
		together("[[1] [2 3]] [<nil> <nil> <nil>]", []int{1}, []int{2}, []int{3})
	})
}
