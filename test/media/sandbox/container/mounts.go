package main

import (
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// Paths below /proc and /sys that Docker hides or makes read-only.
var (
	masked = []string{"/proc/acpi", "/proc/asound", "/proc/interrupts", "/proc/kcore", "/proc/keys", "/proc/latency_stats", "/proc/sched_debug",
		"/proc/scsi", "/proc/timer_list", "/proc/timer_stats", "/sys/devices/virtual/powercap", "/sys/firmware"}
	readOnly = []string{"/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger"}
	devices  = []string{"null", "zero", "full", "random", "urandom", "tty"}
)

const quiet = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC

// hosts is the /etc/hosts that Docker writes.
const hosts = "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"

// at is where the new root is assembled, on a private tmpfs.
const at = "/tmp/root"

type mount struct {
	source, target, kind string
	flags                uintptr
	data                 string
}

func do(mounts []mount) error {
	for _, m := range mounts {
		if err := os.MkdirAll(m.target, 0o755); err != nil {
			return err
		}
		if err := unix.Mount(m.source, m.target, m.kind, m.flags, m.data); err != nil {
			return fmt.Errorf("mount %s at %s: %w", m.kind, m.target, err)
		}
	}
	return nil
}

// world makes ROOT the root of this mount namespace and adds the mounts of a container. Changes
// are discarded when the container ends.
func world(root, data string) error {
	// Opened first, because the tmpfs may hide them.
	below, err := held(root)
	if err != nil {
		return err
	}
	if data != "" {
		if data, err = held(data); err != nil {
			return err
		}
	}
	if err := do([]mount{{"", "/", "", unix.MS_PRIVATE | unix.MS_REC, ""}, {"tmpfs", "/tmp", "tmpfs", 0, "mode=755"}}); err != nil {
		return err
	}
	for _, dir := range []string{"/tmp/upper", "/tmp/work"} {
		if err := os.Mkdir(dir, 0o755); err != nil {
			return err
		}
	}
	mounts := []mount{
		{"overlay", at, "overlay", 0, "lowerdir=" + below + ",upperdir=/tmp/upper,workdir=/tmp/work"},
		{"proc", at + "/proc", "proc", quiet, ""},
		{"sysfs", at + "/sys", "sysfs", quiet | unix.MS_RDONLY, ""},
		{"tmpfs", at + "/dev", "tmpfs", unix.MS_NOSUID, "mode=755"},
		{"tmpfs", at + "/tmp", "tmpfs", unix.MS_NOSUID | unix.MS_NODEV, "mode=1777"},
	}
	if data != "" {
		mounts = append(mounts, mount{data, at + "/mnt", "", unix.MS_BIND, ""})
	}
	if err := do(mounts); err != nil {
		return err
	}
	if err := os.WriteFile(at+"/etc/hosts", []byte(hosts), 0o644); err != nil {
		return err
	}
	if err := fillDev(at + "/dev"); err != nil {
		return err
	}
	if err := hide(at); err != nil {
		return err
	}
	if err := unix.Chdir(at); err != nil {
		return err
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return fmt.Errorf("pivot_root: %w", err)
	}
	if err := unix.Unmount(".", unix.MNT_DETACH); err != nil {
		return err
	}
	return unix.Chdir("/")
}

// held opens a directory and returns a path to it that no mount can hide.
func held(dir string) (string, error) {
	fd, err := unix.Open(dir, unix.O_PATH|unix.O_DIRECTORY|unix.O_CLOEXEC, 0)
	if err != nil {
		return "", fmt.Errorf("%s: %w", dir, err)
	}
	return fmt.Sprintf("/proc/self/fd/%d", fd), nil
}

func fillDev(dev string) error {
	for _, d := range devices {
		if err := os.WriteFile(filepath.Join(dev, d), nil, 0o666); err != nil {
			return err
		}
		if err := unix.Mount("/dev/"+d, filepath.Join(dev, d), "", unix.MS_BIND, ""); err != nil {
			return fmt.Errorf("device %s: %w", d, err)
		}
	}
	if err := os.Symlink("/proc/self/fd", filepath.Join(dev, "fd")); err != nil {
		return err
	}
	shm := filepath.Join(dev, "shm")
	if err := os.Mkdir(shm, 0o755); err != nil {
		return err
	}
	return unix.Mount("shm", shm, "tmpfs", quiet, "mode=1777,size=64m")
}

func hide(at string) error {
	for _, path := range masked {
		info, err := os.Stat(at + path)
		if err != nil {
			continue // not supported by this kernel
		}
		source, kind, flags := "/dev/null", "", uintptr(unix.MS_BIND)
		if info.IsDir() {
			source, kind, flags = "tmpfs", "tmpfs", unix.MS_RDONLY
		}
		if err := unix.Mount(source, at+path, kind, flags, ""); err != nil {
			return fmt.Errorf("mask %s: %w", path, err)
		}
	}
	for _, path := range readOnly {
		if _, err := os.Stat(at + path); err != nil {
			continue
		}
		if err := unix.Mount(at+path, at+path, "", unix.MS_BIND|unix.MS_REC, ""); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		if err := unix.Mount("", at+path, "", unix.MS_BIND|unix.MS_REMOUNT|unix.MS_RDONLY|quiet, ""); err != nil {
			return fmt.Errorf("make %s read-only: %w", path, err)
		}
	}
	return nil
}
