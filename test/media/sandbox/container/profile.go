package main

import (
	"fmt"

	"github.com/elastic/go-seccomp-bpf/arch"
	docker "github.com/moby/profiles/seccomp"
	"github.com/opencontainers/runtime-spec/specs-go"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/origin/media/sandbox/seccomp"
)

// capabilities are Docker's default capabilities for root.
const capabilities = 1<<unix.CAP_CHOWN | 1<<unix.CAP_DAC_OVERRIDE | 1<<unix.CAP_FSETID | 1<<unix.CAP_FOWNER | 1<<unix.CAP_MKNOD |
	1<<unix.CAP_NET_RAW | 1<<unix.CAP_SETGID | 1<<unix.CAP_SETUID | 1<<unix.CAP_SETFCAP | 1<<unix.CAP_SETPCAP |
	1<<unix.CAP_NET_BIND_SERVICE | 1<<unix.CAP_SYS_CHROOT | 1<<unix.CAP_KILL | 1<<unix.CAP_AUDIT_WRITE

// profile is Docker's default seccomp profile for a container without additional capabilities.
func profile() ([]seccomp.Rule, seccomp.Action, error) {
	numbers, err := arch.GetInfo("")
	if err != nil {
		return nil, 0, err
	}
	p, err := docker.GetDefaultProfile(&specs.Spec{Process: &specs.Process{Capabilities: &specs.LinuxCapabilities{}}})
	if err != nil {
		return nil, 0, err
	}
	otherwise, err := action(p.DefaultAction, p.DefaultErrnoRet)
	if err != nil {
		return nil, 0, err
	}
	var rules []seccomp.Rule
	for _, group := range p.Syscalls {
		do, err := action(group.Action, group.ErrnoRet)
		if err != nil {
			return nil, 0, err
		}
		checks, err := alternatives(group.Args)
		if err != nil {
			return nil, 0, err
		}
		for _, name := range group.Names {
			number, ok := numbers.SyscallNames[name]
			if !ok {
				continue // for other architectures
			}
			for _, c := range checks {
				rules = append(rules, seccomp.Rule{Call: uintptr(number), Checks: c, Do: do})
			}
		}
	}
	return rules, otherwise, nil
}

func action(a specs.LinuxSeccompAction, errno *uint) (seccomp.Action, error) {
	switch {
	case a == specs.ActAllow:
		return seccomp.Allow, nil
	case a == specs.ActErrno && errno != nil:
		return seccomp.Refuse(unix.Errno(*errno)), nil
	case a == specs.ActErrno:
		return seccomp.Refuse(unix.EPERM), nil
	}
	return 0, fmt.Errorf("unknown action %s", a)
}

// alternatives returns sets of checks, of which one must match.
func alternatives(args []specs.LinuxSeccompArg) ([][]seccomp.Check, error) {
	if len(args) == 0 {
		return [][]seccomp.Check{nil}, nil
	}
	if len(args) > 1 {
		return nil, fmt.Errorf("unsupported rule with %d arguments", len(args))
	}
	a := args[0]
	check := func(mask, want uint64) []seccomp.Check {
		return []seccomp.Check{{Arg: int(a.Index), Mask: mask, Want: want}}
	}
	switch a.Op {
	case specs.OpEqualTo:
		return [][]seccomp.Check{check(^uint64(0), a.Value)}, nil
	case specs.OpMaskedEqual:
		return [][]seccomp.Check{check(a.Value, a.ValueTwo)}, nil
	case specs.OpLessThan: // a small set of values: socket families
		var out [][]seccomp.Check
		for v := range min(a.Value, 64) {
			out = append(out, check(^uint64(0), v))
		}
		return out, nil
	}
	return nil, fmt.Errorf("unknown operator %s", a.Op)
}
