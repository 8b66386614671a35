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
package sandbox
