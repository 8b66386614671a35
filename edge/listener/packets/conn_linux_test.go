package packets

import (
	"bytes"
	"errors"
	"net"
	"os"
	"reflect"
	"runtime"
	"sync"
	"syscall"
	"testing"

	"golang.org/x/net/ipv4"
)

func TestTrainsToOneViewerAreJoined(t *testing.T) {
	var k card
	c := holding(t, &k)
	for _, w := range []struct {
		viewer, segment int
		ecn             byte
		data            string
	}{
		{1, 4, 2, "aaaabbbb"},
		{2, 4, 2, "AAAA"},
		{1, 4, 2, "ccccdd"}, // its last packet is short, so no other can follow
		{1, 4, 2, "eeee"},
		{2, 4, 2, "BBBB"},
		{1, 4, 1, "ffff"}, // another ECN mark
		{1, 3, 1, "ggg"},  // another size
		{1, 0, 1, "h"},    // a single packet
		{1, 0, 1, "i"},
	} {
		write(t, c, []byte(w.data), control(uint16(w.segment), w.ecn), viewer(w.viewer))
	}
	if got := k.all(); len(got) != 0 {
		t.Fatalf("%d messages did not wait", len(got))
	}
	c.send()
	got := map[string][]string{}
	for _, m := range k.all() {
		got[m.to] = append(got[m.to], string(m.data))
	}
	want := map[string][]string{
		viewer(1).String(): {"aaaabbbbccccdd", "eeee", "ffff", "ggg", "h", "i"},
		viewer(2).String(): {"AAAABBBB"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("sent %q, want %q", got, want)
	}
}

func TestTrainsStayWithinTheKernelsLimits(t *testing.T) {
	for _, segment := range []int{10, 1452} {
		var k card
		c := holding(t, &k)
		const packets = 150
		for range packets {
			write(t, c, packet('a', segment), control(uint16(segment), 0), viewer(1))
		}
		c.send()
		sum := 0
		for _, m := range k.all() {
			if len(m.data) > 65507 || len(m.data) > 64*segment {
				t.Errorf("a train has %d bytes in packets of %d", len(m.data), segment)
			}
			sum += len(m.data)
		}
		if sum != packets*segment {
			t.Errorf("sent %d bytes of %d", sum, packets*segment)
		}
	}
}

func TestCallersMemoryIsNotUsedAfterWrite(t *testing.T) {
	var k card
	c := holding(t, &k)
	p, oob, to := packet('a', 100), control(0, 2), viewer(1)
	write(t, c, p, oob, to)
	clear(p)
	clear(oob)
	clear(to.IP)
	to.Port = 9
	c.send()
	got := k.all()
	if len(got) != 1 || got[0].to != viewer(1).String() || !bytes.Equal(got[0].data, packet('a', 100)) || !bytes.Equal(got[0].control, control(0, 2)) {
		t.Errorf("sent %v", got)
	}
}

// A network card without checksum offload refuses trains with EIO.
func TestRefusedTrainIsSentByPacketAndReported(t *testing.T) {
	k := card{refuse: func(m *ipv4.Message) error {
		if isTrain(m) {
			return os.NewSyscallError("sendmmsg", syscall.EIO)
		}
		return nil
	}}
	c := holding(t, &k)
	write(t, c, packet('a', 250), control(100, 2), viewer(1))
	c.send()
	got := k.all()
	if len(got) != 3 || len(got[0].data) != 100 || len(got[2].data) != 50 || !bytes.Equal(got[0].control, control(0, 2)) {
		t.Fatalf("sent %v", got)
	}
	write(t, c, packet('a', 50), control(0, 2), viewer(1)) // a single packet is not affected
	_, _, err := c.WriteMsgUDP(packet('a', 250), control(100, 2), viewer(1))
	// quic-go looks for exactly this.
	if call, ok := errors.AsType[*os.SyscallError](err); !ok || call.Err != syscall.EIO {
		t.Errorf("the next train returned %v, want EIO", err)
	}
	write(t, c, packet('b', 250), control(100, 2), viewer(2)) // has not failed yet
}

func TestErrorIsReturnedByTheNextWriteToTheViewer(t *testing.T) {
	for _, c := range []struct {
		fails    syscall.Errno
		reported bool
	}{
		{syscall.EPERM, true}, {syscall.ENOBUFS, true}, {syscall.ECONNREFUSED, true}, {syscall.ENETUNREACH, true},
		{syscall.EMSGSIZE, false}, // path MTU discovery causes it; quic-go ignores it
	} {
		t.Run(c.fails.Error(), func(t *testing.T) {
			k := card{refuse: func(m *ipv4.Message) error {
				if m.Addr.(*net.UDPAddr).Port == 1 {
					return os.NewSyscallError("sendmmsg", c.fails)
				}
				return nil
			}}
			w := holding(t, &k)
			write(t, w, packet('a', 100), control(0, 2), viewer(1))
			write(t, w, packet('b', 100), control(0, 2), viewer(2))
			w.send()
			if got := k.all(); len(got) != 1 {
				t.Errorf("the other viewer got %d messages", len(got))
			}
			write(t, w, packet('b', 100), control(0, 2), viewer(2))
			_, _, err := w.WriteMsgUDP(packet('a', 100), control(0, 2), viewer(1))
			if got := errors.Is(err, c.fails); got != c.reported {
				t.Errorf("the next write returned %v", err)
			}
			if call, ok := errors.AsType[*os.SyscallError](err); c.reported && (!ok || call.Syscall != "sendmsg") {
				t.Errorf("quic-go does not recognize %v", err)
			}
			write(t, w, packet('a', 100), control(0, 2), viewer(1)) // reported once
		})
	}
}

// The first packet to a viewer sometimes fails with EPERM, and quic-go sends it again.
func TestPacketThatFailsOnceIsNotLost(t *testing.T) {
	failed := false
	k := card{refuse: func(*ipv4.Message) error {
		if failed {
			return nil
		}
		failed = true
		return os.NewSyscallError("sendmmsg", syscall.EPERM)
	}}
	c := holding(t, &k)
	write(t, c, packet('a', 100), control(0, 2), viewer(1))
	c.send()
	if got := k.all(); len(got) != 1 {
		t.Errorf("sent %d messages", len(got))
	}
	write(t, c, packet('a', 100), control(0, 2), viewer(1))
}

func TestPartialSendIsContinued(t *testing.T) {
	k := card{most: 2}
	c := holding(t, &k)
	for port := range 9 {
		write(t, c, packet(byte(port), 100), control(0, 2), viewer(1+port))
	}
	c.send()
	if got := k.all(); len(got) != 9 {
		t.Errorf("sent %d messages of 9", len(got))
	}
}

func TestFullKernelBufferKeepsTheOrder(t *testing.T) {
	full := true
	k := card{refuse: func(*ipv4.Message) error {
		if full {
			return os.NewSyscallError("sendmmsg", syscall.EAGAIN)
		}
		return nil
	}}
	c := holding(t, &k)
	for i := range byte(5) {
		write(t, c, []byte{i}, control(0, 2), viewer(1))
		c.send()
	}
	full = false
	c.send()
	c.hold(false)
	got := k.all()
	if len(got) != 5 {
		t.Fatalf("sent %d messages of 5", len(got))
	}
	for i, m := range got {
		if m.data[0] != byte(i) {
			t.Errorf("packet %d arrived at place %d", m.data[0], i)
		}
	}
}

func TestWaitingPacketsAreLimited(t *testing.T) {
	var k card
	c := holding(t, &k)
	const trains, size = 100, 14520
	for range trains {
		write(t, c, packet('a', size), control(1452, 2), viewer(1))
	}
	var sum int
	for _, m := range k.all() {
		sum += len(m.data)
	}
	if waiting := trains*size - sum; waiting > batchBytes {
		t.Errorf("%d bytes wait, limit %d", waiting, batchBytes)
	}
}

// stuck is a kernel whose buffer stays full until the socket is closed.
type stuck struct {
	card
	raw    syscall.RawConn
	once   sync.Once
	called chan struct{}
}

func (s *stuck) WriteBatch(_ []ipv4.Message, flags int) (int, error) {
	if flags&syscall.MSG_DONTWAIT != 0 {
		return -1, syscall.EAGAIN
	}
	s.once.Do(func() { close(s.called) })
	return -1, s.raw.Write(func(uintptr) bool { return false })
}

func TestCloseEndsWritesThatWait(t *testing.T) {
	udp, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	k := &stuck{called: make(chan struct{})}
	if k.raw, err = udp.SyscallConn(); err != nil {
		t.Fatal(err)
	}
	c := wrap(udp, k, new(Waits), func(bool) {})
	c.hold(true)
	ended := make(chan error)
	go func() {
		var err error
		for err == nil {
			_, _, err = c.WriteMsgUDP(packet('a', 60000), nil, viewer(1))
		}
		ended <- err
	}()
	<-k.called
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if err := <-ended; !errors.Is(err, net.ErrClosed) {
		t.Errorf("write returned %v", err)
	}
	for i := range c.lanes {
		if l := &c.lanes[i]; l.next != nil || l.waiting != nil {
			t.Error("packets are kept after Close")
		}
	}
}

func TestSingleProcessorSendsBeforeItPauses(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	// In every 61st round, Go's scheduler resumes the goroutine that yields before it runs any other.
	const attempts = 5
	inTime := 0
	for range attempts {
		if got := sentBeforeAPause(t); len(got) == 1 && got[0] == "an answer" {
			inTime++
		}
	}
	if inTime <= attempts/2 {
		t.Errorf("the answer was sent before %d of %d pauses, want most", inTime, attempts)
	}
}

// sentBeforeAPause returns what is sent if a goroutine is ready to write an answer when a pause begins.
func sentBeforeAPause(t *testing.T) (sent []string) {
	var k card
	c := holding(t, &k)
	var writer sync.WaitGroup
	defer writer.Wait()
	writer.Go(func() { // runs when this goroutine yields
		if _, _, err := c.WriteMsgUDP([]byte("an answer"), control(0, 0), viewer(1)); err != nil {
			t.Error(err)
		}
	})
	c.pause()
	for _, m := range k.all() {
		sent = append(sent, string(m.data))
	}
	return sent
}
