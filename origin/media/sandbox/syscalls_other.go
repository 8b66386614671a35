//go:build !amd64 && !arm64

package sandbox

import "github.com/streamgate/streamgate/origin/media/sandbox/seccomp"

// calls returns no rules: there is no system call filter for this architecture.
func calls(int) []seccomp.Rule { return nil }
