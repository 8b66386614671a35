package sandbox

import (
	"debug/elf"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

// File access rights of Landlock.
const (
	look   = unix.LANDLOCK_ACCESS_FS_READ_FILE | unix.LANDLOCK_ACCESS_FS_READ_DIR
	onFile = unix.LANDLOCK_ACCESS_FS_READ_FILE | unix.LANDLOCK_ACCESS_FS_WRITE_FILE | unix.LANDLOCK_ACCESS_FS_EXECUTE |
		unix.LANDLOCK_ACCESS_FS_TRUNCATE | unix.LANDLOCK_ACCESS_FS_IOCTL_DEV
	// create does not include links, pipes, sockets and devices: when the origin reads the output
	// folder, it could follow a link to another file or wait for a pipe.
	create = look | unix.LANDLOCK_ACCESS_FS_WRITE_FILE | unix.LANDLOCK_ACCESS_FS_TRUNCATE | unix.LANDLOCK_ACCESS_FS_REMOVE_FILE |
		unix.LANDLOCK_ACCESS_FS_REMOVE_DIR | unix.LANDLOCK_ACCESS_FS_MAKE_REG | unix.LANDLOCK_ACCESS_FS_MAKE_DIR
)

// ruleset returns what a version of Landlock denies without a rule. The system call filter covers what older versions lack.
func ruleset(version int) unix.LandlockRulesetAttr {
	attr := unix.LandlockRulesetAttr{Handled_access_fs: unix.LANDLOCK_ACCESS_FS_MAKE_SYM<<1 - 1}
	if version >= 2 {
		attr.Handled_access_fs |= unix.LANDLOCK_ACCESS_FS_REFER
	}
	if version >= 3 {
		attr.Handled_access_fs |= unix.LANDLOCK_ACCESS_FS_TRUNCATE
	}
	if version >= 4 {
		attr.Handled_access_net = unix.LANDLOCK_ACCESS_NET_BIND_TCP | unix.LANDLOCK_ACCESS_NET_CONNECT_TCP
	}
	if version >= 5 {
		attr.Handled_access_fs |= unix.LANDLOCK_ACCESS_FS_IOCTL_DEV
	}
	if version >= 6 {
		attr.Scoped = unix.LANDLOCK_SCOPE_SIGNAL | unix.LANDLOCK_SCOPE_ABSTRACT_UNIX_SOCKET
	}
	return attr
}

// landlockVersion returns the kernel's version of Landlock.
func landlockVersion() (int, error) {
	v, _, errno := unix.Syscall(unix.SYS_LANDLOCK_CREATE_RULESET, 0, 0, unix.LANDLOCK_CREATE_RULESET_VERSION)
	if errno != 0 {
		return 0, fmt.Errorf("query the kernel's Landlock version: %w", errno)
	}
	return int(v), nil
}

// grants returns the files that a run may use, with the access rights.
func (c confinement) grants(tool string) (map[string]uint64, error) {
	all := map[string]uint64{
		"/usr": look, "/lib": look, "/lib64": look, "/etc/ld.so.cache": look, "/etc/ld-musl-x86_64.path": look, "/etc/ld-musl-aarch64.path": look,
		"/sys/devices/system/cpu": look, "/dev/urandom": look, "/dev/null": look | unix.LANDLOCK_ACCESS_FS_WRITE_FILE,
	}
	real, err := filepath.EvalSymlinks(tool)
	if err != nil {
		return nil, err
	}
	all[real] = look | unix.LANDLOCK_ACCESS_FS_EXECUTE
	if dir := filepath.Dir(real); filepath.Base(dir) == "bin" {
		all[filepath.Join(filepath.Dir(dir), "lib")] = look
	}
	loader, err := loaderOf(real)
	if err != nil {
		return nil, err
	}
	if loader != "" {
		all[loader] = look | unix.LANDLOCK_ACCESS_FS_EXECUTE
	}
	if c.Source != "" {
		all[c.Source] = unix.LANDLOCK_ACCESS_FS_READ_FILE
	}
	if c.Out != "" {
		all[c.Out] = create
	}
	return all, nil
}

// loaderOf returns the dynamic loader that a program names, empty for a static program.
func loaderOf(program string) (string, error) {
	f, err := elf.Open(program)
	if err != nil {
		return "", fmt.Errorf("%s is not an executable for this machine: %w", program, err)
	}
	defer f.Close()
	for _, p := range f.Progs {
		if p.Type != elf.PT_INTERP || p.Filesz > unix.PathMax {
			continue
		}
		name := make([]byte, p.Filesz)
		if _, err := p.ReadAt(name, 0); err != nil {
			return "", fmt.Errorf("%s: read the loader's name: %w", program, err)
		}
		return strings.TrimRight(string(name), "\x00"), nil
	}
	return "", nil
}

// lock restricts this thread, and the program it becomes, to the granted files.
func lock(version int, grants map[string]uint64) error {
	attr := ruleset(version)
	set, _, errno := unix.Syscall(unix.SYS_LANDLOCK_CREATE_RULESET, uintptr(unsafe.Pointer(&attr)), unsafe.Sizeof(attr), 0)
	if errno != 0 {
		return fmt.Errorf("create a Landlock ruleset: %w", errno)
	}
	defer unix.Close(int(set))
	for path, rights := range grants {
		if err := grant(int(set), path, rights&attr.Handled_access_fs); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("allow %s: %w", path, err)
		}
	}
	if _, _, errno := unix.Syscall(unix.SYS_LANDLOCK_RESTRICT_SELF, set, 0, 0); errno != 0 {
		return fmt.Errorf("apply the Landlock ruleset: %w", errno)
	}
	return nil
}

func grant(set int, path string, rights uint64) error {
	fd, err := unix.Open(path, unix.O_PATH|unix.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	var st unix.Stat_t
	if err := unix.Fstat(fd, &st); err != nil {
		return err
	}
	if st.Mode&unix.S_IFMT != unix.S_IFDIR {
		rights &= onFile
	}
	rule := unix.LandlockPathBeneathAttr{Allowed_access: rights, Parent_fd: int32(fd)}
	if _, _, errno := unix.Syscall6(unix.SYS_LANDLOCK_ADD_RULE, uintptr(set), unix.LANDLOCK_RULE_PATH_BENEATH, uintptr(unsafe.Pointer(&rule)), 0, 0, 0); errno != 0 {
		return errno
	}
	return nil
}
