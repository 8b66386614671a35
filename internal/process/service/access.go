package service

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// Use is what a node does with a path.
type Use int

// The uses of a path. A node creates those that it writes.
const (
	ReadFile Use = iota
	WrittenFile
	WrittenFolder
	DataFolder
)

// Path is a file or folder that a setting names.
type Path struct {
	Setting, Name string
	Use           Use
}

// Problem says why a node cannot use a path.
type Problem struct{ Setting, Says, Fix string }

// Node is how a node runs on this machine.
type Node struct {
	User    User
	Unit    Unit
	DataDir string
}

// Find returns how the node with a data folder runs. The service's node runs as the service's user. Any other runs as
// the caller or, if that is root, as the owner of the folder.
func Find(ctx context.Context, dataDir string, hasSystemFile bool) Node {
	n := Node{User: userWithID(os.Geteuid(), os.Getegid())}
	n.DataDir, _ = filepath.Abs(dataDir) // fails only without a working directory
	isRoot := n.User.UID == 0
	if isRoot {
		n.User = Owner(n.DataDir)
	}
	if !hasSystemFile && !within(n.DataDir, StateDir) {
		return n
	}

	n.Unit = Installed(ctx)
	mayBeContainer := n.Unit == nil && !isRoot // which can run as any user
	if account, found := n.Unit.user(); found && !mayBeContainer {
		n.User = account
	}
	return n
}

// Check reports the paths that the node is not allowed to use. It leaves missing files to the code that reads them.
// Only root and the node's user can check.
func (n Node) Check(paths []Path) (problems []Problem, err error) {
	err = n.User.asRealUser(func() {
		for _, p := range paths {
			for _, found := range n.check(p) {
				found.Setting = p.Setting
				found.Says += " (" + p.Setting + ")"
				if !slices.ContainsFunc(problems, func(other Problem) bool { return other.Fix == found.Fix }) {
					problems = append(problems, found)
				}
			}
		}
	})
	return problems, err
}

func problem(fix, format string, args ...any) []Problem {
	return []Problem{{Says: fmt.Sprintf(format, args...), Fix: fix}}
}

func (n Node) check(p Path) []Problem {
	name, _ := filepath.Abs(p.Name)
	if n.Unit != nil && !filepath.IsAbs(p.Name) {
		theirs := filepath.Join("/", strings.TrimLeft(n.Unit.value("WorkingDirectory"), "!-"), p.Name)
		if exists(name) && !exists(theirs) {
			return problem("write the whole path: "+name, "the service takes %s to mean %s", p.Name, theirs)
		}
		name = theirs
	}

	target := resolve(name)
	for _, path := range []string{name, target} {
		if property := n.Unit.hiddenBy(path); property != "" {
			return problem("move "+path+" to "+StateDir+", and change the setting", "the unit's %s hides %s from the service", property, path)
		}
	}

	found := n.checkPermissions(name, p.Use)
	if p.Use != ReadFile && n.Unit.isReadOnly(target) {
		fix := "run 'systemctl edit streamgate', add ReadWritePaths=" + Quote(target) + " below [Service], and restart the service"
		found = append(found, problem(fix, "the unit makes %s read-only for the service", name)...)
	}
	return found
}

const (
	readWrite  = unix.R_OK | unix.W_OK
	fullAccess = readWrite | unix.X_OK
)

func (n Node) checkPermissions(path string, use Use) []Problem {
	user := n.User.Name
	for _, name := range []string{resolve(path), path} {
		if folder := closedFolder(name); folder != "" {
			return problem(n.howToEnter(folder), "the user %s cannot enter %s to reach %s", user, folder, name)
		}
	}

	isFolder := use == WrittenFolder || use == DataFolder
	switch {
	case use == ReadFile && denied(path, unix.R_OK):
		return problem(n.howToGive(path, unix.R_OK), "the user %s cannot read %s", user, path)
	case use == WrittenFile && denied(path, unix.W_OK):
		return problem(n.howToGive(path, unix.W_OK), "the user %s cannot write to %s", user, path)
	case use == WrittenFile && cannotCreate(path):
		return problem("install -D -m 600 -o "+user+" /dev/null "+Quote(path), "the user %s cannot create %s", user, path)
	case isFolder && cannotCreate(path):
		return problem("install -d -m 700 -o "+user+" "+Quote(path), "the user %s cannot create %s", user, path)
	case isFolder:
		return n.checkFolder(resolve(path), use)
	}
	return nil
}

func (n Node) owns(path string) bool {
	var st unix.Stat_t
	return unix.Stat(path, &st) == nil && int(st.Uid) == n.User.UID
}

// closedFolder returns the topmost folder above a path that the user cannot enter, empty if there is none.
func closedFolder(path string) (closed string) {
	for folder := filepath.Dir(path); folder != closed && denied(folder, unix.X_OK); folder = filepath.Dir(folder) {
		closed = folder
	}
	return closed
}

func cannotCreate(path string) bool {
	parent := filepath.Dir(path)
	if exists(path) || parent == path {
		return false
	}
	return denied(parent, unix.W_OK) || cannotCreate(parent)
}

func denied(path string, needs uint32) bool { return errors.Is(unix.Access(path, needs), unix.EACCES) }

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
