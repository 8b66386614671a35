//go:build !amd64 && !arm64

package seccomp

const arch = 0
