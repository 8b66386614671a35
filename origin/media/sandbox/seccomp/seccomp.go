// Package seccomp compiles rules about system calls into a seccomp filter and installs it on the
// calling thread. Child processes and programs that the thread executes inherit the filter.
//
// Existing libraries either need cgo, or compile wrong filters for rules with several conditions on
// arguments.
package seccomp

import (
	"fmt"
	"unsafe"

	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// Action is what the kernel does with a system call.
type Action uint32

// Allow permits a call.
const Allow Action = unix.SECCOMP_RET_ALLOW

// Refuse makes a call fail with an error number.
func Refuse(with unix.Errno) Action { return unix.SECCOMP_RET_ERRNO | Action(with) }

// Check is a condition on an argument, counted from 0: its bits in Mask must equal those in Want.
// For arguments of type int, Mask must only have the lower 32 bits, because the others may be
// anything.
type Check struct {
	Arg        int
	Mask, Want uint64
}

// Rule applies Do to a call if all Checks are true.
type Rule struct {
	Call   uintptr // number, as in unix.SYS_READ
	Checks []Check
	Do     Action
}

// Offsets in the kernel's struct seccomp_data. Both supported architectures are little-endian, so
// the low half of an argument comes first.
const (
	offsetCall = 0
	offsetArch = 4
	offsetArgs = 16
	word       = 4
)

// x32 marks system calls of the x32 ABI on amd64, which is not used.
const x32 = 0x40000000

// Compile compiles rules into a filter. The first matching rule applies. The action otherwise
// applies to calls that match no rule, and to calls of another architecture.
func Compile(rules []Rule, otherwise Action) ([]unix.SockFilter, error) {
	if arch == 0 {
		return nil, fmt.Errorf("no system call filter for this processor architecture")
	}
	end := bpf.RetConstant{Val: uint32(otherwise)}
	prog := []bpf.Instruction{
		bpf.LoadAbsolute{Off: offsetArch, Size: word},
		bpf.JumpIf{Cond: bpf.JumpEqual, Val: arch, SkipTrue: 1}, end,
		bpf.LoadAbsolute{Off: offsetCall, Size: word},
		bpf.JumpIf{Cond: bpf.JumpLessThan, Val: x32, SkipTrue: 1}, end,
	}
	for _, r := range rules {
		prog = append(prog, r.compile()...)
	}
	raw, err := bpf.Assemble(append(prog, end))
	if err != nil {
		return nil, fmt.Errorf("assemble system call filter: %w", err)
	}
	out := make([]unix.SockFilter, len(raw))
	for i, in := range raw {
		out[i] = unix.SockFilter{Code: in.Op, Jt: in.Jt, Jf: in.Jf, K: in.K}
	}
	return out, nil
}

// compile returns the instructions for a rule. The accumulator has the call's number before and
// after them.
func (r Rule) compile() []bpf.Instruction {
	var checks []bpf.Instruction
	for _, c := range r.Checks {
		for half := range uint32(2) {
			mask, want := uint32(c.Mask>>(32*half)), uint32(c.Want>>(32*half))
			if mask == 0 {
				continue
			}
			checks = append(checks, bpf.LoadAbsolute{Off: offsetArgs + 8*uint32(c.Arg) + word*half, Size: word},
				bpf.ALUOpConstant{Op: bpf.ALUOpAnd, Val: mask}, bpf.JumpIf{Cond: bpf.JumpEqual, Val: want})
		}
	}
	do := bpf.RetConstant{Val: uint32(r.Do)}
	if len(checks) == 0 {
		return []bpf.Instruction{bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: uint32(r.Call), SkipTrue: 1}, do}
	}
	// A failed check jumps to the last instruction, which reloads the call's number.
	for i, in := range checks {
		if jump, ok := in.(bpf.JumpIf); ok {
			jump.SkipFalse = uint8(len(checks) - i)
			checks[i] = jump
		}
	}
	out := append([]bpf.Instruction{bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: uint32(r.Call), SkipTrue: uint8(len(checks) + 2)}}, checks...)
	return append(out, do, bpf.LoadAbsolute{Off: offsetCall, Size: word})
}

// Install applies a filter to the calling thread permanently. The thread needs
// PR_SET_NO_NEW_PRIVS or CAP_SYS_ADMIN, and its goroutine must be locked to it.
func Install(filter []unix.SockFilter) error {
	prog := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if _, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, uintptr(unsafe.Pointer(&prog))); errno != 0 {
		return fmt.Errorf("install system call filter: %w", errno)
	}
	return nil
}
