package main

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// writtenBytes returns how many bytes a process has sent to storage, as the kernel counts them: in whole pages, also for
// mapped files.
func writtenBytes(pid int) (int64, error) {
	file := fmt.Sprintf("/proc/%d/io", pid)
	b, err := os.ReadFile(file)
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(b)) {
		if n, ok := strings.CutPrefix(line, "write_bytes:"); ok {
			return strconv.ParseInt(strings.TrimSpace(n), 10, 64)
		}
	}
	return 0, fmt.Errorf("no write_bytes in %s", file)
}

// logged is the content of write-ahead logs. An origin syncs each commit, and the kernel does not count a process's syncs.
type logged struct{ appended, commits int64 }

// logs are the write-ahead logs of a node's embedded databases, by file.
type logs map[string]logged

// readLogs reads the logs below a data directory.
func readLogs(dir string) (logs, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*", "*.mem"))
	if err != nil || len(files) == 0 {
		return nil, errors.Join(err, fmt.Errorf("no write-ahead log in %s", dir))
	}
	all := logs{}
	for _, file := range files {
		f, err := os.Open(file)
		if errors.Is(err, fs.ErrNotExist) { // its table was flushed meanwhile
			continue
		}
		if err != nil {
			return nil, err
		}
		all[file] = readLog(bufio.NewReader(f))
		_ = f.Close() // only read
	}
	return all, nil
}

// readLog counts the entries of a log of Badger, up to the zeros that follow the last one.
func readLog(r *bufio.Reader) (l logged) {
	const (
		fileHeader = 20
		maxHeader  = 2 + 3*binary.MaxVarintLen64 // two bytes of flags, the lengths of key and value, and the expiry
		checksum   = 4
		endsCommit = 1 << 7
	)
	for skip := fileHeader; ; l.appended += int64(skip) {
		if _, err := r.Discard(skip); err != nil {
			return l
		}
		header, err := r.Peek(maxHeader)
		if err != nil && (!errors.Is(err, io.EOF) || len(header) < 2) {
			return l
		}
		var field [3]uint64
		skip = 2
		for i := range field {
			value, n := binary.Uvarint(header[skip:])
			field[i], skip = value, skip+max(n, 0)
		}
		if field[0] == 0 {
			return l
		}
		if header[0]&endsCommit != 0 {
			l.commits++
		}
		skip += int(field[0]+field[1]) + checksum
	}
}

// since returns what was appended. It is not whole if a log was deleted meanwhile, which happens every 16 MiB.
func (now logs) since(was logs) (more logged, whole bool) {
	whole = true
	for file := range was {
		if _, ok := now[file]; !ok {
			whole = false
		}
	}
	for file, l := range now {
		more.appended += l.appended - was[file].appended
		more.commits += l.commits - was[file].commits
	}
	return more, whole
}
