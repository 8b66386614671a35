// Package service lets an operator's commands see a node as it runs: its user, and the variables and the sandbox of its
// systemd unit. It changes no file.
package service

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// Name is that of the packages' unit, and of its user.
	Name = "streamgate"
	// StateDir is the folder to which the unit may write.
	StateDir = "/var/lib/streamgate"

	// showWithin keeps a stuck systemd from blocking a command.
	showWithin = 5 * time.Second
)

// Unit has the lines of `systemctl show` by property, so drop-ins are applied. A nil Unit restricts nothing.
type Unit map[string][]string

// Installed returns the service's unit, or nil unless systemd runs and knows it.
func Installed(ctx context.Context) Unit {
	if _, err := os.Stat("/run/systemd/system"); err != nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, showWithin)
	defer cancel()
	shown, err := exec.CommandContext(ctx, "systemctl", "show", Name+".service").Output()
	if err != nil {
		return nil
	}
	return parseUnit(string(shown))
}

func parseUnit(shown string) Unit {
	u := Unit{}
	for line := range strings.Lines(shown) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		u[name] = append(u[name], value)
	}
	if u.value("LoadState") != "loaded" {
		return nil
	}
	return u
}

var (
	word   = regexp.MustCompile(`"(\\.|[^"\\])*"|\S+`)
	escape = regexp.MustCompile("\\\\([\"\\\\$`])")
)

func (u Unit) value(property string) string { return strings.Join(u[property], " ") }

func (u Unit) list(property string) (items []string) {
	for _, item := range word.FindAllString(u.value(property), -1) {
		items = append(items, unquote(item))
	}
	return items
}

func unquote(text string) string {
	switch {
	case strings.HasPrefix(text, `"`):
		return escape.ReplaceAllString(strings.TrimSuffix(text[1:], `"`), "$1")
	case strings.HasPrefix(text, "'"):
		return strings.Trim(text, "'")
	}
	return text
}

// Environ returns the unit's variables; of two with one name, the later counts. With an error, it returns those so far.
func (u Unit) Environ() ([]string, error) {
	all := u.list("Environment")
	for _, entry := range u["EnvironmentFiles"] {
		pattern, _, _ := strings.Cut(entry, " (ignore_errors=")
		files, _ := filepath.Glob(pattern) // a malformed pattern matches nothing
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				return all, err
			}
			all = append(all, assignments(string(text))...)
		}
	}
	return all, nil
}

var assignment = regexp.MustCompile(`(?m)^[ \t]*(\w+)[ \t]*=(.*)$`)

func assignments(text string) (pairs []string) {
	for _, m := range assignment.FindAllStringSubmatch(strings.ReplaceAll(text, "\\\n", ""), -1) {
		pairs = append(pairs, m[1]+"="+unquote(strings.TrimSpace(m[2])))
	}
	return pairs
}

// hiddenBy returns the property that hides a path from the service, empty if none does.
func (u Unit) hiddenBy(path string) string {
	switch home := u.value("ProtectHome"); {
	case home == "yes" && inHome(path): // nothing can be mounted below it
		return "ProtectHome"
	case u.covers("BindPaths", "/", path), u.covers("BindReadOnlyPaths", "/", path):
		return ""
	case home == "tmpfs" && inHome(path):
		return "ProtectHome"
	case u.value("PrivateTmp") == "yes" && within(path, "/tmp", "/var/tmp"):
		return "PrivateTmp"
	}
	return ""
}

// isReadOnly reports whether the unit keeps the service from writing to a path.
func (u Unit) isReadOnly(path string) bool {
	for property, base := range map[string]string{
		"ReadWritePaths": "/", "BindPaths": "/",
		"StateDirectory": "/var/lib", "CacheDirectory": "/var/cache", "LogsDirectory": "/var/log", "RuntimeDirectory": "/run",
	} {
		if u.covers(property, base, path) {
			return false
		}
	}

	if inHome(path) { // ProtectSystem does not apply there
		return u.value("ProtectHome") == "read-only"
	}
	return u.value("ProtectSystem") == "strict" && !within(path, "/dev", "/proc")
}

// covers reports whether a path is in one of the folders that a property lists relative to base.
func (u Unit) covers(property, base, path string) bool {
	return slices.ContainsFunc(u.list(property), func(folder string) bool {
		if parts := strings.Split(folder, ":"); len(parts) > 1 { // source:destination:options
			folder = parts[1]
		}
		return within(path, resolve(filepath.Join(base, strings.TrimLeft(folder, "-+"))))
	})
}

func inHome(path string) bool { return within(path, "/home", "/root", "/run/user") }

func within(path string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(path+"/", strings.TrimSuffix(folder, "/")+"/") })
}

// resolve follows the symbolic links in a path, whose end need not exist.
func resolve(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(resolve(parent), filepath.Base(path))
	}
	return path
}
