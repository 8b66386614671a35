package ports

import (
	"net"
	"testing"
)

func TestBlockHasOneOwner(t *testing.T) {
	if b := reserve(For(t).Base); b != nil {
		b.Release()
		t.Error("a block was reserved twice")
	}
}

func TestListenerWithoutALockIsDetected(t *testing.T) {
	b := For(t)
	ln, err := net.Listen("tcp", b.Addr(Size-1))
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if !inUse(b.Base+Size-1) || inUse(b.Base) {
		t.Error("only the last port should be in use")
	}
}
