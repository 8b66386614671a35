// Package tripwire detects when another process reads a file that it should not read yet.
//
// The kernel reports a read before the reader gets its bytes (inotify(7), IN_ACCESS), so none is missed. Reads
// through mmap are not reported.
package tripwire

import (
	"context"
	"encoding/binary"
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

// Files are watched until Close. Not safe for concurrent use.
type Files struct {
	queue  *os.File
	number map[int32]int // by watch
}

// Watch watches files, which must not be empty. It reads a byte of each, and fails if that goes unnoticed.
func Watch(paths []string) (*Files, error) {
	const op = "origin/workers/tripwire.Watch"
	fd, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	f := &Files{queue: os.NewFile(uintptr(fd), "inotify"), number: map[int32]int{}}
	for i, path := range paths {
		if err := f.add(fd, i, path); err != nil {
			_ = f.Close()
			return nil, fault.As(op, fault.Unavailable, err)
		}
	}
	return f, nil
}

func (f *Files) add(fd, number int, path string) error {
	watch, err := unix.InotifyAddWatch(fd, path, unix.IN_ACCESS)
	if err != nil {
		return err
	}
	f.number[int32(watch)] = number
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := file.Read(make([]byte, 1)); err != nil {
		return err
	}
	if seen, err := f.read(); err != nil || seen != number {
		return errors.Join(errors.New("file reads cannot be detected on this platform"), err)
	}
	return nil
}

// Close ends the watch.
func (f *Files) Close() error { return f.queue.Close() }

// None is returned by During if no file was read.
const None = -1

// During calls run, and ends its context as soon as somebody reads one of the files. It returns the number of the first file
// that was read before run returned, and the error of run. If it cannot tell, it returns an error of its own.
func (f *Files) During(ctx context.Context, run func(context.Context) error) (read int, err error) {
	const op = "origin/workers/tripwire.During"
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	conn, err := f.queue.SyscallConn()
	if err != nil {
		return None, fault.As(op, fault.Unavailable, err)
	}
	if err := f.queue.SetReadDeadline(time.Time{}); err != nil {
		return None, fault.As(op, fault.Unavailable, err)
	}
	seen, lost := None, error(nil)
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		// It ends with a file, or at the deadline.
		_ = conn.Read(func(uintptr) bool {
			seen, lost = f.read()
			return seen != None || lost != nil
		})
		cancel()
	}()
	err = run(inner)
	deadline := f.queue.SetReadDeadline(time.Now())
	if deadline != nil {
		_ = f.queue.Close() // ends the goroutine too
	}
	<-watched
	if seen == None && lost == nil {
		seen, lost = f.read() // all that run did is in the queue now
	}
	if lost = errors.Join(lost, deadline); lost != nil {
		return None, fault.As(op, fault.Unavailable, lost)
	}
	return seen, err
}

// read empties the queue without waiting, and returns the number of the first file that was read.
func (f *Files) read() (number int, err error) {
	number = None
	conn, err := f.queue.SyscallConn()
	if err != nil {
		return None, err
	}
	buf := make([]byte, 64*unix.SizeofInotifyEvent)
	failed := conn.Control(func(fd uintptr) { // Read would refuse after the deadline
		for {
			var n int
			if n, err = unix.Read(int(fd), buf); err != nil {
				break
			}
			for e := buf[:n]; len(e) >= unix.SizeofInotifyEvent; e = e[unix.SizeofInotifyEvent:] { // without names, as files are watched
				watch, what := int32(binary.NativeEndian.Uint32(e)), binary.NativeEndian.Uint32(e[4:])
				file, known := f.number[watch]
				if !known || what&unix.IN_ACCESS == 0 {
					err = errors.New("the kernel dropped inotify events")
					return
				}
				if number == None {
					number = file
				}
			}
		}
		if errors.Is(err, unix.EAGAIN) {
			err = nil
		}
	})
	return number, errors.Join(err, failed)
}
