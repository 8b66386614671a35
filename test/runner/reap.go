package main

import (
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// reapFlag makes this program the parent of one step.
const reapFlag = "--reap"

// grace is how long processes may clean up after SIGTERM. A demo takes up to 5 s.
const grace = 10 * time.Second

// reap runs a command, adopts its orphans, and returns its exit code when all have ended. So a step leaves no process
// behind, and its CPU time includes those that nobody else waits for, such as Chromium's renderers.
func reap(command []string) int {
	ended, stop := make(chan os.Signal, 1), make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGCHLD)
	signal.Notify(stop, syscall.SIGTERM)

	script, err := startAdopting(command)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}

	var overdue <-chan time.Time
	terminate := func() {
		if overdue == nil {
			_ = syscall.Kill(-script, syscall.SIGTERM) // the group may be empty
			signalChildren(syscall.SIGTERM, script)
			overdue = time.After(grace)
		}
	}

	code := 1
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, syscall.WNOHANG, nil)
		if err != nil { // no child is left
			return code
		}
		if pid == script {
			code = status.ExitStatus()
			terminate()
		}
		if pid != 0 {
			continue
		}

		select {
		case <-ended:
		case <-stop:
			terminate()
		case <-overdue:
			signalChildren(syscall.SIGKILL, 0)
			overdue = time.After(grace / 100) // for the orphans that this makes
		}
	}
}

// startAdopting starts a command in a process group of its own, and returns the id of both.
func startAdopting(command []string) (int, error) {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return 0, fmt.Errorf("becoming a subreaper: %w", err)
	}

	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	return cmd.Process.Pid, nil
}

// signalChildren signals the children outside a process group. It ignores errors, because they can end at any moment.
func signalChildren(sig syscall.Signal, exceptGroup int) {
	lists, _ := filepath.Glob("/proc/self/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list)
		for child := range strings.FieldsSeq(string(children)) {
			pid, err := strconv.Atoi(child)
			if err != nil {
				continue
			}
			if group, _ := syscall.Getpgid(pid); group != exceptGroup {
				_ = syscall.Kill(pid, sig)
			}
		}
	}
}
