// Package sandbox runs ffmpeg and ffprobe on untrusted files.
//
// A run can read its source, /usr and a few system files, and write to its output folder. It has
// no network, no environment variables, no capabilities and no access to other processes. CPU
// time, memory, file size, output size and run time are limited. All processes of a run are gone
// when Run returns, and also when this process dies.
//
// The isolation comes from bubblewrap, which uses namespaces. Where namespaces are not allowed, as
// in most containers, the program re-executes itself (Enter), drops its capabilities, restricts
// itself with Landlock and a system call filter, and then executes ffmpeg. If neither works, New
// fails. docs/decisions/0035 has the reasons, docs/security.md compares both.
//
// # Without bubblewrap
//
//   - Landlock allows only the source (read-only), the output folder, /usr, the dynamic loader's files and a few
//     devices. Only ffmpeg and the loader can be executed.
//   - A seccomp filter allows about a hundred calls. It blocks sockets, new processes, signals to other processes,
//     shared memory and changes to file metadata, which covers Landlock's gaps in Linux 5.13 to 6.11.
//   - All capabilities are dropped except bypassing file permissions, which root needs on another user's volume.
//
// golang.org/x/sys/unix and golang.org/x/net/bpf suffice. go-landlock needlessly restricts all threads, libseccomp
// needs cgo, and go-seccomp-bpf 1.6.0 miscompiles filters with several conditional calls.
package sandbox
