package handover

import (
	"net"
	"testing"
)

func TestHeldPortQueuesConnectionsUntilItIsTakenOrReleased(t *testing.T) {
	const addr = "127.0.0.1:0"
	listen := func() net.Listener {
		l, err := Listen("test tcp", net.ListenConfig{}, addr)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	isTheAddress := func(a string) bool { return a == addr }

	first := listen()
	Hold(isTheAddress)
	_ = first.Close()

	client, err := net.Dial("tcp", first.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	second := listen()
	if second.Addr().String() != first.Addr().String() {
		t.Fatalf("it listens at %v, and before at %v", second.Addr(), first.Addr())
	}
	accepted, err := second.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer accepted.Close()

	Hold(isTheAddress)
	_ = second.Close()
	CloseHeld()
	if f, _ := TakeSocket("test tcp", addr); f != nil {
		t.Error("a released socket is still held")
	}
}
