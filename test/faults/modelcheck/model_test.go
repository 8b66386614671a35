package main

import (
	"reflect"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// most limits an exploration in a test. It detects hangs and leaves room for busy machines.
const most = 5 * time.Minute

func TestBoundHoldsInEveryOrderOfEvents(t *testing.T) {
	tier.Slow(t)
	for _, s := range sizes("small") {
		f, r := try(t.Context(), s, right, most)
		t.Log(s.Name, f)
		if f.Wrong != "" {
			t.Errorf("%s\n%s", f.Wrong, r.tell(f.Trace))
		}
		if f.Cut || f.States < 10_000 {
			t.Errorf("%s was not explored completely", f)
		}
	}
}

func TestEveryFaultyVariantIsDetected(t *testing.T) {
	tier.Slow(t)
	for _, v := range wrongs() {
		t.Run(v.what, func(t *testing.T) {
			f, r := try(t.Context(), v.size, v.how, most)
			if f.Wrong == "" {
				t.Fatalf("not detected: %s", f)
			}
			if last := f.Trace[len(f.Trace)-1].at; !r.serves(&last) {
				t.Errorf("the trace ends elsewhere:\n%s", r.tell(f.Trace))
			}
		})
	}
}

// If a copied state shared memory with the original, the search would silently be wrong.
func TestCopiesOfACoreShareNoMemory(t *testing.T) {
	r := newRigs(sizes("small")[0], right, 1)[0]
	w := r.Start()[0]
	before := r.t.sessions.at(w.e.session).core
	was := keyed(&before)
	after := copied(before)
	if keyed(&after) != was {
		t.Fatal("the copy differs")
	}
	after.Missed(zero, zero, &listener{m: r, head: w.e.head})
	shift(&after, zero, -tick, far)
	if keyed(&after) == was {
		t.Error("the copy did not change: the test proves nothing")
	}
	if keyed(&before) != was {
		t.Error("changing the copy changed the original")
	}
}

func TestTimesAreShiftedUpToTheOldest(t *testing.T) {
	v := struct {
		at, never, end time.Time
		in             map[string]*time.Time
	}{at: zero, end: zero.Add(far), in: map[string]*time.Time{"x": {}}}
	*v.in["x"] = zero.Add(-2 * tick)
	shift(&v, zero, -tick, 2*tick)
	if !v.at.Equal(zero.Add(-tick)) || !v.never.IsZero() || !v.end.Equal(zero.Add(far)) || !v.in["x"].Equal(zero.Add(-2*tick)) {
		t.Errorf("shifted to %+v, %s", v, v.in["x"])
	}
}

// States are hashed as bytes, so they must not contain pointers.
func TestWorldContainsOnlyNumbers(t *testing.T) {
	var look func(reflect.Type)
	look = func(of reflect.Type) {
		switch of.Kind() {
		case reflect.Struct:
			for i := range of.NumField() {
				look(of.Field(i).Type)
			}
		case reflect.Array:
			look(of.Elem())
		case reflect.Int32:
		default:
			t.Errorf("the world contains a %s", of)
		}
	}
	look(reflect.TypeFor[world]())
}

var _ session.Orders = (*listener)(nil)
