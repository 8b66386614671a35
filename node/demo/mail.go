package demo

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/node/demo/mailbox"
)

// startMailbox takes the origin's emails and shows them, until the demo ends.
func (d *demo) startMailbox() error {
	smtp, err := net.Listen("tcp", loopback(d.layout.smtp))
	if err != nil {
		return err
	}
	web, err := net.Listen("tcp", loopback(d.layout.mailbox))
	if err != nil {
		_ = smtp.Close()
		return err
	}
	box := mailbox.New(mailbox.Config{})
	page := &http.Server{Handler: box.Handler(), ReadHeaderTimeout: 10 * time.Second}
	d.procs.Go(func() { _ = box.Serve(smtp) }) // both fail only when they are closed
	d.procs.Go(func() { _ = page.Serve(web) })
	context.AfterFunc(d.run, func() {
		box.Close()
		_ = smtp.Close() // in case Serve has not begun
		_ = page.Close()
	})
	return nil
}
