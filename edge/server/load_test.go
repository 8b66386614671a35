package server_test

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/edge/overload"
)

// load is the used share of the edge's capacity, in percent. It lets all new viewers in.
type load struct{ atomic.Int64 }

func (l *load) Percent() int                                     { return int(l.Load()) }
func (l *load) Full() bool                                       { return l.Load() >= 100 }
func (l *load) Enter(context.Context, overload.Arrival) bool     { return true }
func (l *load) Entered()                                         {}
func (l *load) RoomToWait(int) int                               { return 1 }
func (l *load) Late() bool                                       { return false }
func (l *load) Refuse() time.Duration                            { return 5 * time.Second }
func (l *load) Run(context.Context, overload.Traffic, func(int)) {}
