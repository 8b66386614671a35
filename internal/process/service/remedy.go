package service

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// howToGive returns the command that gives the user a kind of access to a path.
func (n Node) howToGive(path string, needs uint32) string {
	command := n.Chown(path)
	if info, err := os.Stat(path); err == nil && uint32(info.Mode().Perm()>>6)&needs != needs {
		command += fmt.Sprintf(" && chmod %o %s", uint32(info.Mode().Perm())|needs<<6, Quote(path))
	}
	return command
}

// howToEnter never advises giving away a folder such as /root.
func (n Node) howToEnter(folder string) string {
	if within(folder, StateDir, n.DataDir, SecretsBeside(n.DataDir)) {
		return n.howToGive(folder, fullAccess)
	}
	return fmt.Sprintf("use another folder, or open this one: chgrp %s %s && chmod g+x %[2]s", n.User.Group(), Quote(folder))
}

// SecretsBeside returns where a generated node with a data folder has its secrets.
func SecretsBeside(dataDir string) string { return filepath.Join(dataDir, "..", "secrets") }

// Chown returns the command that gives a file to the node's user.
func (n Node) Chown(path string) string { return "chown " + n.User.Name + " " + Quote(path) }

var plainPath = regexp.MustCompile(`^[\w/.+@-]+$`)

// Quote makes a path one word for a shell.
func Quote(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}
