package service

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

func (n Node) checkFolder(folder string, use Use) []Problem {
	user := n.User.Name
	if use == DataFolder || n.owns(folder) { // any other may have files that are not the node's
		if file := n.foreignFile(folder); file != "" {
			return problem("chown -R "+user+" "+Quote(folder), "the user %s cannot use %s, which belongs to %s", user, file, Owner(file).Name)
		}
	}
	if denied(folder, fullAccess) {
		return problem(n.howToGive(folder, fullAccess), "the user %s cannot write to %s", user, folder)
	}
	return nil
}

// maxEntries keeps the search of a large cache or a network disk short.
const maxEntries = 20_000

// foreignFile returns a file of another user that the node cannot use, empty if it finds none. It searches breadth first,
// because each start of a node writes near the top.
func (n Node) foreignFile(top string) string {
	left := maxEntries
	for folders := []string{top}; len(folders) > 0 && left > 0; folders = folders[1:] {
		for _, entry := range firstEntries(folders[0], min(left, maxEntries/4)) {
			left--
			path, needs := filepath.Join(folders[0], entry.Name()), uint32(readWrite)
			switch {
			case entry.Name() == "lost+found", entry.Type() == os.ModeSymlink:
				continue
			case entry.IsDir():
				needs = fullAccess
				folders = append(folders, path)
			case folders[0] == top: // operators put files there, such as a GeoIP database
				needs = unix.R_OK
			}
			if denied(path, needs) && !n.owns(path) {
				return path
			}
		}
	}
	return ""
}

func firstEntries(folder string, limit int) []os.DirEntry {
	f, err := os.OpenFile(folder, os.O_RDONLY|unix.O_DIRECTORY, 0)
	if err != nil {
		return nil // a running node deletes folders
	}
	defer f.Close()
	entries, _ := f.ReadDir(limit)
	return entries
}
