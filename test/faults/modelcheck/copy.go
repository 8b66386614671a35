package main

import (
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"time"
	"unsafe"
)

// The cores keep their state private. To take a step and keep the previous state, this file copies
// any value deeply, shifts its times, and serialises it so that equal states give equal bytes. It
// uses reflection, so new fields of a core are included automatically.

var timeType = reflect.TypeFor[time.Time]()

// open returns a settable value, even for an unexported field.
func open(v reflect.Value) reflect.Value {
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

// copied returns a copy that shares no mutable memory.
func copied[T any](v T) T {
	out := v
	unshare(reflect.ValueOf(&out).Elem())
	return out
}

// unshare replaces everything that v refers to by copies.
func unshare(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == timeType {
			return
		}
		for i := range v.NumField() {
			unshare(open(v.Field(i)))
		}
	case reflect.Array:
		for i := range v.Len() {
			unshare(v.Index(i))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			n := reflect.New(v.Type().Elem())
			n.Elem().Set(v.Elem())
			unshare(n.Elem())
			v.Set(n)
		}
	case reflect.Slice:
		if v.IsNil() || v.Type().Elem().Kind() == reflect.Uint8 {
			return // bytes are never modified
		}
		n := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(n, v)
		for i := range n.Len() {
			unshare(n.Index(i))
		}
		v.Set(n)
	case reflect.Map:
		if v.IsNil() {
			return
		}
		n := reflect.MakeMapWithSize(v.Type(), v.Len())
		for it := v.MapRange(); it.Next(); {
			e := reflect.New(v.Type().Elem()).Elem()
			e.Set(it.Value())
			unshare(e)
			n.SetMapIndex(it.Key(), e)
		}
		v.Set(n)
	case reflect.Interface, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		panic(fmt.Sprintf("a core contains a %s, which cannot be copied", v.Type()))
	}
}

// shift moves every time in *v by d, except special values: never, and times in the far future
// such as the end of a session. Times older than oldest stay there, because a greater age has no
// effect.
func shift[T any](v *T, zero time.Time, d, oldest time.Duration) {
	walk(reflect.ValueOf(v).Elem(), func(t reflect.Value) {
		at := t.Interface().(time.Time)
		if at.IsZero() || at.Sub(zero) > far/2 {
			return
		}
		at = at.Add(d)
		if zero.Sub(at) > oldest {
			at = zero.Add(-oldest)
		}
		t.Set(reflect.ValueOf(at))
	})
}

func walk(v reflect.Value, do func(reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == timeType {
			do(v)
			return
		}
		for i := range v.NumField() {
			walk(open(v.Field(i)), do)
		}
	case reflect.Pointer:
		if !v.IsNil() {
			walk(v.Elem(), do)
		}
	case reflect.Slice, reflect.Array:
		if k := v.Type().Elem().Kind(); k == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			walk(v.Index(i), do)
		}
	case reflect.Map:
		for it := v.MapRange(); it.Next(); {
			e := reflect.New(v.Type().Elem()).Elem()
			e.Set(it.Value())
			walk(e, do)
			v.SetMapIndex(it.Key(), e)
		}
	}
}

// field returns a nested field of the struct that v points to. It panics if a changed core no
// longer has the field.
func field(v reflect.Value, names ...string) reflect.Value {
	for _, n := range names {
		for v.Kind() == reflect.Pointer {
			v = v.Elem()
		}
		f := v.FieldByName(n)
		if !f.IsValid() {
			panic(fmt.Sprintf("%s has no field %q: update the model", v.Type(), n))
		}
		v = open(f)
	}
	return v
}

// written serialises a value. Equal values give equal bytes.
func written(b []byte, v reflect.Value) []byte {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == timeType {
			at := open(v).Interface().(time.Time)
			return binary.AppendVarint(b, at.UnixNano())
		}
		for i := range v.NumField() {
			b = written(b, open(v.Field(i)))
		}
		return b
	case reflect.Bool:
		if v.Bool() {
			return append(b, 1)
		}
		return append(b, 0)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return binary.AppendVarint(b, v.Int())
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return binary.AppendUvarint(b, v.Uint())
	case reflect.String:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		return append(b, v.String()...)
	case reflect.Pointer:
		if v.IsNil() {
			return append(b, 0)
		}
		return written(append(b, 1), v.Elem())
	case reflect.Slice:
		b = binary.AppendUvarint(b, uint64(v.Len()))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			b = written(b, v.Index(i))
		}
		return b
	case reflect.Map:
		var all [][]byte
		for it := v.MapRange(); it.Next(); {
			k, e := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			k.Set(it.Key())
			e.Set(it.Value())
			all = append(all, written(written(nil, k), e))
		}
		slices.SortFunc(all, slices.Compare)
		b = binary.AppendUvarint(b, uint64(len(all)))
		return append(b, slices.Concat(all...)...)
	}
	panic(fmt.Sprintf("a core contains a %s, which cannot be serialised", v.Type()))
}
