// Package netlab builds networks for tests and disturbs them.
//
// A [Host] is a network namespace with an address. [Start] and [New] put hosts and the test itself on one bridge;
// [StartRegions] and [NewIn] put them on several, with a [Profile] between each pair. [Host.Cut] and [Drop] cause
// partitions and packet loss. All of these need root, and refuse to work unless isolate.sh started the program, so
// they never touch the machine's own network. Whatever the machine's default, hosts use cubic ([Congestion]).
//
// A [Link] is a TCP proxy on loopback that a test can break. It needs no privileges.
package netlab

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// network has the addresses of all hosts on the bridge. Driver is the test's own.
const (
	network = "10.88.0."
	Driver  = network + "1"
)

// Isolated returns an error unless isolate.sh started this program.
func Isolated() error {
	if os.Getenv("STREAMGATE_NETLAB") != "yes" {
		return errors.New("no network namespace: start this program with its run.sh")
	}
	return nil
}

// Start creates the bridge.
func Start() error {
	driver := Host{Addr: Driver}
	if err := driver.ip("link add br0 type bridge", "addr add "+Driver+"/24 dev br0", "link set br0 up"); err != nil {
		return err
	}
	return driver.SetCongestion(Cubic)
}

// New creates a host on the bridge. The number, from 2 to 254, is the last byte of its address.
func New(name string, number int) (Host, error) {
	h := Host{name, fmt.Sprint(network, number)}
	return h, h.attach("br0", 24)
}

// attach creates the host's namespace and connects it to a bridge.
func (h Host) attach(bridge string, prefixBits int) error {
	err := Loopback.ip("netns add "+h.Name, fmt.Sprintf("link add v-%[1]s type veth peer name eth0 netns %[1]s", h.Name),
		fmt.Sprintf("link set v-%s master %s up", h.Name, bridge))
	if err != nil {
		return err
	}
	if err := h.ip(fmt.Sprintf("addr add %s/%d dev eth0", h.Addr, prefixBits), "link set eth0 up", "link set lo up"); err != nil {
		return err
	}
	return h.SetCongestion(Cubic)
}

// Expose makes a TCP port that is open only on the host's loopback reachable at the host's address.
func (h Host) Expose(port int) error {
	if err := h.configure(nil, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet"); err != nil {
		return err
	}

	// Connections from the host itself do not pass prerouting.
	var tables []string
	for _, hook := range []string{"prerouting", "output"} {
		tables = append(tables, fmt.Sprintf("table ip expose { chain at_%[1]s { type nat hook %[1]s priority -100; "+
			"ip daddr %[2]s tcp dport %[3]d dnat to 127.0.0.1:%[3]d; }; }", hook, h.Addr, port))
	}
	return h.nft(tables...)
}

func (h Host) ip(commands ...string) error  { return h.configure(commands, "ip", "-batch", "-") }
func (h Host) nft(commands ...string) error { return h.configure(commands, "nft", "-f", "-") }

// configure runs a program that changes the host's network, with lines as its input.
func (h Host) configure(lines []string, program string, args ...string) error {
	if err := Isolated(); err != nil {
		return err
	}
	var out bytes.Buffer
	cmd := exec.Command(program, args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(strings.Join(lines, "\n")+"\n"), &out, &out
	err := h.Start(cmd)
	if err == nil {
		err = cmd.Wait()
	}
	if err != nil {
		return fmt.Errorf("%s %q on %s: %w: %s", program, lines, h.Addr, err, bytes.TrimSpace(out.Bytes()))
	}
	return nil
}
