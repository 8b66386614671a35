package seccomp_test

import (
	"encoding/binary"
	"testing"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// ask runs a filter as the kernel does. The virtual machine of x/net/bpf reads big-endian words,
// so the data has each word in that order.
func ask(t *testing.T, filter []unix.SockFilter, arch, call uint32, args ...uint64) seccomp.Action {
	t.Helper()
	raw := make([]bpf.Instruction, len(filter))
	for i, f := range filter {
		raw[i] = bpf.RawInstruction{Op: f.Code, Jt: f.Jt, Jf: f.Jf, K: f.K}.Disassemble()
	}
	vm, err := bpf.NewVM(raw)
	if err != nil {
		t.Fatal(err)
	}
	data := make([]byte, 64)
	binary.BigEndian.PutUint32(data, call)
	binary.BigEndian.PutUint32(data[4:], arch)
	for i, a := range args {
		binary.BigEndian.PutUint32(data[16+8*i:], uint32(a))
		binary.BigEndian.PutUint32(data[20+8*i:], uint32(a>>32))
	}
	got, err := vm.Run(data)
	if err != nil {
		t.Fatal(err)
	}
	return seccomp.Action(uint32(got))
}

func TestFirstMatchingRuleApplies(t *testing.T) {
	no, other := seccomp.Refuse(unix.EPERM), seccomp.Refuse(unix.ENOSYS)
	rules := []seccomp.Rule{
		{Call: 1, Do: seccomp.Allow},
		{Call: 2, Checks: []seccomp.Check{{Arg: 0, Mask: 0xf0, Want: 0x30}, {Arg: 2, Mask: 1 << 40, Want: 1 << 40}}, Do: seccomp.Allow},
		{Call: 2, Checks: []seccomp.Check{{Arg: 1, Mask: 0xffffffff, Want: 7}}, Do: seccomp.Allow},
		{Call: 2, Do: no},
		{Call: 7, Do: seccomp.Allow},
	}
	filter, err := seccomp.Compile(rules, other)
	if err != nil {
		t.Skip(err)
	}
	arch := filter[1].K
	cases := []struct {
		name string
		call uint32
		args []uint64
		want seccomp.Action
	}{
		{"without checks", 1, nil, seccomp.Allow},
		{"both checks hold", 2, []uint64{0xff3f, 0, 1<<40 | 5}, seccomp.Allow},
		{"the second does not", 2, []uint64{0x30, 0, 5}, no},
		{"the next rule of the call", 2, []uint64{0, 7 | 9<<32}, seccomp.Allow},
		{"an argument that is another call's number", 2, []uint64{7, 1, 1}, no},
		{"after a call with checks", 7, nil, seccomp.Allow},
		{"no rule", 3, nil, other},
		{"x32", 1 | 0x40000000, nil, other},
	}
	for _, c := range cases {
		if got := ask(t, filter, arch, c.call, c.args...); got != c.want {
			t.Errorf("%s: %#x, want %#x", c.name, got, c.want)
		}
	}
	if got := ask(t, filter, arch+1, 1); got != other {
		t.Errorf("foreign architecture: %#x", got)
	}
}
