// Package domain decides which hosts serve the cluster's own pages. Viewers sign in there, and
// pages on these hosts may call the edges.
//
// A host is written as in the address bar: with its port, unless that is 443. In settings, *.ZONE
// matches every name directly below a zone, with any port.
package domain

import (
	"slices"
	"strconv"
	"strings"
)

// In reports whether a host is in a list, which may have patterns such as *.video.example.org, or
// among the hosts that more returns. More may be nil.
func In(host string, listed []string, more func() []string) bool {
	return slices.ContainsFunc(listed, func(pattern string) bool { return matches(pattern, host) }) || more != nil && slices.Contains(more(), host)
}

// Page reports whether the origin of a web page (RFC 6454), such as https://edge-1.example.org, is
// a host that In accepts.
func Page(origin string, listed []string, more func() []string) bool {
	host, secure := strings.CutPrefix(origin, "https://")
	return secure && In(host, listed, more)
}

// Patterns splits a setting into patterns such as *.video.example.org, and everything else.
func Patterns(list []string) (patterns, others []string) {
	for _, s := range list {
		if strings.HasPrefix(s, "*.") {
			patterns = append(patterns, s)
		} else {
			others = append(others, s)
		}
	}
	return patterns, others
}

func matches(pattern, host string) bool {
	zone, below := strings.CutPrefix(pattern, "*.")
	if !below {
		return pattern == host
	}
	name, port, hasPort := strings.Cut(host, ":")
	if hasPort {
		if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
			return false
		}
	}
	label, found := strings.CutSuffix(name, "."+zone)
	return found && zone != "" && isLabel(label)
}

// isLabel reports whether s is one label of a host name in lower case (RFC 1123, 2.1).
func isLabel(s string) bool {
	for _, c := range []byte(s) {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return s != "" && len(s) <= 63
}
