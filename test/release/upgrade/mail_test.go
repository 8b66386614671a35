package upgrade

import (
	"net"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/demo/mailbox"
	"github.com/streamgate/streamgate/test/harness"
)

func TestWaitingEmailsAndRecoveryOutlastARollback(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.4") {
		t.Skip("claim links came with release 0.4")
	}
	s := start(t, was, now)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	runWith := func(b build, server string) {
		s.Configure(t, "origin-1", func(c harness.Settings) {
			delete(c.Section("origin"), "mail")
			if server != "" {
				c.Section("origin")["mail"] = map[string]string{"server": "smtp://" + server, "from": "passes@yard.example"}
			}
		})
		s.run(t, "origin-1", b)
	}
	pass := s.Passes(t, "create", "Yoga")
	old := s.Passes(t, "link", pass, "ida@yard.example")

	runWith(now, "127.0.0.1:1") // which is down
	s.Passes(t, "recovery", pass, "mail")
	s.Passes(t, "mail", pass, "ida@yard.example")
	s.Passes(t, "link", pass, "1002", "--mail", "uwe@yard.example")

	runWith(was, "")
	s.Passes(t, "cancel", pass, "1002")

	box := mailbox.New(mailbox.Config{})
	go func() { _ = box.Serve(l) }()
	defer box.Close()
	runWith(now, l.Addr().String())
	s.AwaitPasses(t, `(?m)ida@yard.example +sent$`, "orders", pass)
	s.AwaitPasses(t, `"recovery": "mail"`, "list", "--json")
	if all := box.Messages(); len(all) != 1 || !strings.Contains(all[0].Text, old) {
		t.Errorf("%+v", all)
	}
}
