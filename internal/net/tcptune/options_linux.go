package tcptune

import (
	"math"
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

func choose(fd int, name string) error {
	return unix.SetsockoptString(fd, unix.IPPROTO_TCP, unix.TCP_CONGESTION, name)
}

func limitUnsent(fd, bytes int) {
	_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, bytes) // every kernel since 3.12 has it
}

func controller(fd int) string {
	name, _ := unix.GetsockoptString(fd, unix.IPPROTO_TCP, unix.TCP_CONGESTION) // empty after an error
	return name
}

func readCounters(fd int) (counters, error) {
	info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
	if err != nil {
		return counters{}, err
	}

	return counters{
		at:            time.Now(),
		sent:          info.Data_segs_out,
		retransmitted: info.Total_retrans,
		packetBytes:   info.Snd_mss,
		delivered:     info.Delivered, // Bytes_acked stands still behind a lost packet
		busy:          time.Duration(info.Busy_time) * time.Microsecond,
		roundTrip:     time.Duration(info.Rtt) * time.Microsecond,
		shortest:      time.Duration(info.Min_rtt) * time.Microsecond,
	}, nil
}

// limitRate sets a limit in bytes a second, or removes it with 0.
func limitRate(fd int, rate float64) {
	limit := -1
	if rate > 0 && rate < math.MaxInt32 {
		limit = int(rate)
	}
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_MAX_PACING_RATE, limit) // every kernel since 3.13 has it
}

// Probe reports whether an unprivileged process may choose BBR, also if root calls it. The error is fs.ErrNotExist if
// the kernel has not loaded BBR, and fs.ErrPermission if it is not among the allowed controllers.
//
// Reading net.ipv4.tcp_allowed_congestion_control would not do: containers often cannot see it.
func Probe() error { return probe(bbr) }

func probe(name string) error {
	result := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so no other goroutine gets the thread without its capabilities
		result <- probeWithoutCapabilities(name)
	}()
	return <-result
}

func probeWithoutCapabilities(name string) error {
	var none [2]unix.CapUserData
	if err := unix.Capset(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &none[0]); err != nil {
		return err
	}

	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)

	return choose(fd, name)
}
