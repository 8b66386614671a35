package pgtest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

// Link is a connection to a server that a test can disturb.
type Link struct {
	*netlab.Link
	URL string // of the server's first database, through the link
}

// NewLink makes a link, which ends with the test.
func (s *Server) NewLink(t testing.TB) *Link {
	t.Helper()
	server := fmt.Sprintf("127.0.0.1:%d", s.Port)
	l := netlab.NewLink(t, server)
	return &Link{l, strings.Replace(s.URL, server, l.Addr(), 1)}
}
