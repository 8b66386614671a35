package conf

import (
	"cmp"
	"net"
	"net/url"
	"strings"
	"time"
)

// Live has the limits of shows.
type Live struct {
	MaxBytes  int64         `yaml:"max_bytes_per_second" env:"MAX_BYTES_PER_SECOND"`
	MaxLength time.Duration `yaml:"max_length" env:"MAX_LENGTH"`
	// Reconnect is how long an interrupted show waits for its encoder.
	Reconnect time.Duration `yaml:"reconnect" env:"RECONNECT"`
	// SmallRenditions is how many shows at a time get a second rendition.
	SmallRenditions int `yaml:"small_renditions" env:"SMALL_RENDITIONS"`
	// PublicHost is where encoders connect, if that is not the host of Origin.PublicURL.
	PublicHost string `yaml:"public_host" env:"PUBLIC_HOST"`
}

var defaultLive = Live{MaxBytes: 2_500_000, MaxLength: 6 * time.Hour, Reconnect: 6 * time.Hour, SmallRenditions: 2}

// Ingest returns the addresses for encoders, the encrypted one first.
func (o Origin) Ingest() (servers []string) {
	public := ""
	if u, err := url.Parse(o.PublicURL); err == nil {
		public = u.Hostname()
	}
	for _, s := range [][2]string{{"rtmps", o.RTMPSAddr}, {"rtmp", o.RTMPAddr}} {
		bound, port, err := net.SplitHostPort(s[1])
		if err != nil {
			continue
		}
		host := cmp.Or(public, bound, "localhost")
		if s[0] == "rtmp" && net.ParseIP(bound).IsLoopback() {
			host = bound
		}
		servers = append(servers, s[0]+"://"+net.JoinHostPort(cmp.Or(o.Live.PublicHost, host), port)+"/live")
	}
	return servers
}

func (v *validator) live(o Origin) {
	if o.RTMPAddr != "" {
		v.addr(o.RTMPAddr, "origin.rtmp_addr")
	}
	if o.RTMPSAddr != "" {
		v.addr(o.RTMPSAddr, "origin.rtmps_addr")
	}
	l := o.Live
	v.require(l.MaxBytes >= 62_500 && l.MaxBytes <= defaultLive.MaxBytes, "origin.live.max_bytes_per_second",
		"%d: want 500kbit/s to 20Mbit/s", l.MaxBytes)
	v.require(l.MaxLength >= 5*time.Second && l.MaxLength <= defaultLive.MaxLength, "origin.live.max_length",
		"%v: want 5s to 6h", l.MaxLength)
	v.require(l.Reconnect >= time.Second && l.Reconnect <= 24*time.Hour, "origin.live.reconnect",
		"%v: want 1s to 24h", l.Reconnect)
	v.require(l.SmallRenditions >= 0, "origin.live.small_renditions", "%d: want 0 or more", l.SmallRenditions)
	v.require(net.ParseIP(l.PublicHost) != nil || !strings.ContainsAny(l.PublicHost, ":/ "), "origin.live.public_host",
		"%q: want a host without scheme and port", l.PublicHost)
}
