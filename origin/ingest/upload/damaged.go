package upload

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Damaged returns the damaged and missing files in a folder of uploads, each with what is wrong. It changes nothing, and
// a server may be using the folder. An unfinished upload that has lost its last bytes is not among them: its offset goes
// back, and the sender resumes from there.
func Damaged(dir string) map[string]string {
	found := map[string]string{}
	entries, _ := os.ReadDir(dir) // a node that has not started has no such folder
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if hasLostRecord(dir, e.Name()) {
			found[path+recordSuffix] = "is missing"
		}
		if strings.HasSuffix(path, recordSuffix) {
			checkUpload(path, found)
		}
	}
	return found
}

func checkUpload(recordPath string, found map[string]string) {
	const corrupt = "is truncated or corrupt"
	raw, err := os.ReadFile(recordPath)
	if err != nil {
		return
	}
	var r record
	if json.Unmarshal(raw, &r) != nil {
		found[recordPath] = corrupt
		return
	}

	folder := strings.TrimSuffix(recordPath, recordSuffix)
	if mark, err := os.ReadFile(folder + markSuffix); err == nil {
		if _, err := strconv.ParseUint(string(mark), 10, 63); err != nil {
			found[folder+markSuffix] = corrupt
		}
	}

	file := filepath.Join(folder, r.File)
	info, err := os.Stat(file)
	now, _ := os.ReadFile(recordPath) // a running server changes or deletes the record before it deletes the bytes
	switch {
	case r.Outcome != nil || string(now) != string(raw):
	case errors.Is(err, fs.ErrNotExist):
		found[file] = "is missing"
	case err == nil && r.Handed && info.Size() < r.Size:
		found[file] = corrupt
	}
}

// hasLostRecord reports whether a name is that of an upload's folder that has bytes, although the upload neither has a
// record nor was being deleted. The checks are in the order in which remove changes the files.
func hasLostRecord(dir, name string) bool {
	if len(name) != len(randomName()) {
		return false
	}

	folder := filepath.Join(dir, name)
	for _, suffix := range []string{recordSuffix, removedSuffix} {
		if _, err := os.Stat(folder + suffix); !errors.Is(err, fs.ErrNotExist) {
			return false
		}
	}

	files, _ := os.ReadDir(folder) // it may be a file, or gone
	for _, f := range files {
		if info, err := f.Info(); err == nil && info.Size() > 0 {
			return true
		}
	}
	return false
}
