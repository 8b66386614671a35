package netlab

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// Congestion says which congestion controller a host's TCP connections get.
type Congestion string

const (
	// Cubic is Linux's usual default, and that of every new host. A program may choose another controller.
	Cubic Congestion = "cubic"
	// OnlyCubic refuses a program's choice, as a kernel does that does not allow BBR.
	OnlyCubic Congestion = "lock cubic"
	// BBR is the default of a host that was tuned for long connections.
	BBR Congestion = "bbr"
)

// SetCongestion applies to the host's new connections with other hosts. It changes the routes, because a namespace's
// default must be among the controllers that the whole machine allows.
func (h Host) SetCongestion(c Congestion) error {
	routes, err := h.Command(context.Background(), "ip", "-4", "route", "show", "src", h.Addr).Output()
	if err != nil {
		return fmt.Errorf("routes of %s: %w", h.Addr, err)
	}

	var changes []string
	for route := range strings.Lines(string(routes)) {
		networkAndDevice := strings.Join(strings.Fields(route)[:3], " ")
		changes = append(changes, fmt.Sprintf("route replace %s proto kernel src %s congctl %s", networkAndDevice, h.Addr, c))
	}
	return h.ip(changes...)
}

// Socket is an established TCP connection.
type Socket struct {
	Local, Remote string // host:port
	Controller    string
	UnsentBytes   int
}

// Sockets lists the host's connections with another host.
func (h Host) Sockets(ctx context.Context, with Host) ([]Socket, error) {
	out, err := h.Command(ctx, "ss", "--tcp", "--info", "--numeric", "--oneline", "--no-header", "state", "established", "dst", with.Addr).Output()
	if err != nil {
		return nil, fmt.Errorf("sockets of %s: %w", h.Addr, err)
	}

	var sockets []Socket
	for line := range strings.Lines(string(out)) {
		fields := strings.Fields(line) // two queues, two addresses, and the details
		s := Socket{Local: fields[2], Remote: fields[3]}
		for _, detail := range fields[4:] {
			if slices.Contains([]string{"bbr", "cubic", "reno"}, detail) {
				s.Controller = detail
			}
			_, _ = fmt.Sscanf(detail, "notsent:%d", &s.UnsentBytes) // at most one detail matches
		}
		sockets = append(sockets, s)
	}
	return sockets, nil
}
