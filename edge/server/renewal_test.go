package server_test

import (
	"bufio"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func (f *fakes) NewestTicket(t model.Ticket) model.Ticket {
	if renewed := f.renewed.Load(); renewed != nil && t == ticket {
		return *renewed
	}
	return t
}

func TestPlayersTakeTheRenewedTicketToOtherEdges(t *testing.T) {
	h := start(t)
	lines := bufio.NewScanner(h.pushStream("h2").Body)
	renewed := model.Ticket("renewed")
	h.renewed.Store(&renewed)
	h.states <- model.SessionInfo{Session: session, State: model.Active}
	all := ""
	for lines.Scan() && !strings.Contains(all, "event: state") {
		all += lines.Text() + "\n"
	}
	if !strings.Contains(all, "event: ticket\ndata: {\"ticket\":\"renewed\"}") {
		t.Errorf("received %s", all)
	}
	h.others.set([]string{otherEdge}, nil, nil)
	h.drain.set(true)
	c := noRedirects(h.client("h2"))
	got := h.do(c, "GET", play("720p/0.m4s?x=1"), "")
	if to := got.header.Get("Location"); got.status != http.StatusTemporaryRedirect || to != otherEdge+"/play/renewed/720p/0.m4s?x=1" {
		t.Errorf("%d to %q", got.status, to)
	}
	if got := h.do(c, "GET", play("steering"), ""); !strings.Contains(got.body, `"PATHWAY-PRIORITY":[".",`) {
		t.Errorf("steered away with an outdated ticket: %s", got.body)
	}
}
