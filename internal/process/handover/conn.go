// Package handover is the protocol between a node and the parent process that runs it under
// node.staged_upgrades, and the node's side of it. The parent holds the node's public sockets, so
// connections wait while one release hands over to the next.
//
// The two sides are often of different releases: messages only gain fields and kinds.
package handover

import (
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// Kinds of messages. The node's requests have an ID, which the parent's answer repeats.
const (
	Hello   = "hello"   // request: the answer has Hold
	Take    = "take"    // request: the answer carries the socket for Name and Addr, if the parent has it
	Keep    = "keep"    // request: carries the socket for Name and Addr
	Started = "started" // request: the node has opened all its sockets, so the parent closes the others; the answer has Reverts
	State   = "state"   // request: the answer has Releases
	Switch  = "switch"  // request: Name is the version
	Revert  = "revert"  // request
	Commit  = "commit"  // request: Name is the version
	Beat    = "beat"    // from the node, every BeatInterval and when Trial changes
	Stop    = "stop"    // from the parent: stop at once, because another release follows
)

const (
	// BeatInterval is how often a node shows that it is alive.
	BeatInterval = time.Second
	// maxMessage is far more than a list of releases needs.
	maxMessage = 32 << 10
	// sendTimeout keeps a frozen process from blocking the other one.
	sendTimeout = 2 * time.Second
)

// Message is one message in either direction.
type Message struct {
	Kind string `json:"kind,omitempty"` // empty in an answer
	ID   uint64 `json:"id,omitempty"`
	Name string `json:"name,omitempty"`
	Addr string `json:"addr,omitempty"`
	// Hold is the newest data format that the node may write; 0 for no limit.
	Hold     int       `json:"hold,omitempty"`
	Reverts  int       `json:"reverts,omitempty"` // how often the parent has undone a release
	Trial    Trial     `json:"trial,omitzero"`
	Releases *Releases `json:"releases,omitempty"`
	Error    string    `json:"error,omitempty"`
	Refused  bool      `json:"refused,omitempty"` // a retry would get the same Error
}

// Trial is what the parent needs to know of the node's trial.
type Trial struct {
	Passed       bool   `json:"passed,omitempty"`
	Failed       bool   `json:"failed,omitempty"`
	Inconclusive bool   `json:"inconclusive,omitempty"`
	Reason       string `json:"reason,omitempty"`
}

// Unchecked is the problem of a program until the parent has copied and checked it.
const Unchecked = "it is still being checked; try again in a moment"

// Releases are the programs that the parent has.
type Releases struct {
	Running   string    `json:"running"`
	Committed string    `json:"committed"`
	Staged    []Release `json:"staged"`
	Reverted  *Reversal `json:"reverted,omitempty"`
}

// Release is one of those programs.
type Release struct {
	Version  string    `json:"version"`
	Formats  Formats   `json:"formats"`
	StagedAt time.Time `json:"staged_at,omitzero"`
	Problem  string    `json:"problem,omitempty"`
}

// Formats are a release's data formats, as `streamgate version --json` prints them.
type Formats struct {
	Reads             int `json:"reads"`
	Writes            int `json:"writes"`
	WritesAfterCommit int `json:"writes_after_commit"`
}

// Reversal says why the parent went back to the committed release.
type Reversal struct {
	Version string    `json:"version"`
	Reason  string    `json:"reason"`
	At      time.Time `json:"at"`
}

// Conn is one end of the connection. Send is safe for concurrent use; Receive has one caller.
type Conn struct {
	unix *net.UnixConn
	buf  []byte
}

// Pair returns the parent's end of a new connection, and the file that the node inherits. The caller closes both.
func Pair() (*Conn, *os.File, error) {
	syscall.ForkLock.RLock()
	fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_SEQPACKET, 0)
	if err == nil {
		syscall.CloseOnExec(fds[0])
		syscall.CloseOnExec(fds[1])
	}
	syscall.ForkLock.RUnlock()
	if err != nil {
		return nil, nil, fault.New("internal/process/handover.Pair", fault.Unavailable, "connecting to the node: %w", err)
	}
	theirs := os.NewFile(uintptr(fds[1]), "parent")
	c, err := newConn(os.NewFile(uintptr(fds[0]), "node"))
	if err != nil {
		theirs.Close()
		return nil, nil, err
	}
	return c, theirs, nil
}

// newConn closes f.
func newConn(f *os.File) (*Conn, error) {
	defer f.Close()
	c, err := net.FileConn(f)
	unix, ok := c.(*net.UnixConn)
	if !ok {
		return nil, fault.As("internal/process/handover.newConn", fault.Invalid, errors.Join(errors.New("no connection to a parent process"), err))
	}
	return &Conn{unix: unix, buf: make([]byte, maxMessage)}, nil
}

// Send sends a message, with a copy of a socket unless that is nil.
func (c *Conn) Send(m Message, socket syscall.Conn) error {
	raw, err := json.Marshal(m)
	if err != nil {
		return err
	}
	write := func(rights []byte) {
		_ = c.unix.SetWriteDeadline(time.Now().Add(sendTimeout)) // if it is closed, the write fails too
		_, _, err = c.unix.WriteMsgUnix(raw, rights, nil)
	}
	if socket == nil {
		write(nil)
		return err
	}
	// File.Fd could make the socket blocking, in every process that shares it.
	s, err := socket.SyscallConn()
	if err != nil {
		return err
	}
	closed := s.Control(func(fd uintptr) { write(syscall.UnixRights(int(fd))) })
	return errors.Join(closed, err)
}

// Receive waits for the next message. The caller closes its socket, which is nil for most messages.
func (c *Conn) Receive() (m Message, socket *os.File, err error) {
	rights := make([]byte, syscall.CmsgSpace(4))
	n, rightsBytes, _, _, err := c.unix.ReadMsgUnix(c.buf, rights)
	if err == nil && n == 0 {
		err = io.EOF
	}
	if err != nil {
		return m, nil, err
	}
	if all, _ := syscall.ParseSocketControlMessage(rights[:rightsBytes]); len(all) > 0 {
		if fds, _ := syscall.ParseUnixRights(&all[0]); len(fds) > 0 {
			socket = os.NewFile(uintptr(fds[0]), "socket")
		}
	}
	if err := json.Unmarshal(c.buf[:n], &m); err != nil {
		socket.Close()
		return m, nil, err
	}
	return m, socket, nil
}

// Close ends the connection, and a Receive that waits.
func (c *Conn) Close() error { return c.unix.Close() }
