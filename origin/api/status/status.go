// Package status has the routes of the site's checks and alerts. origin/api authenticates and audits their callers, and
// has their tests.
package status

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/rest"
)

// Handlers answers the routes.
type Handlers struct{ Monitor *alert.Monitor }

// Routes lists them. The caller must check each one's Scope, and audit its Action.
func (s Handlers) Routes() []rest.Route {
	return []rest.Route{
		{Pattern: "GET /v1/checks", Scope: account.VideosRead, Handle: s.getChecks},
		{Pattern: "POST /v1/checks:retry", Scope: account.NodesWrite, Handle: s.retry, Action: "checks.retry"},
		{Pattern: "GET /v1/alerts", Scope: account.Owners, Handle: s.getAlerts},
		{Pattern: "PUT /v1/alerts", Scope: account.Owners, Handle: s.putAlerts, Action: "alerts.set"},
		{Pattern: "POST /v1/alerts:test", Scope: account.Owners, Handle: s.testAlerts, Action: "alerts.test"},
	}
}

// getChecks answers GET /v1/checks. Details name hosts and files, so they are for those who may see the nodes.
func (s Handlers) getChecks(w http.ResponseWriter, r *http.Request) error {
	report := s.Monitor.Report(r.Context())
	if !account.CallerOf(r.Context()).May(account.NodesRead) {
		for i, c := range report.Checks {
			report.Checks[i].Detail = c.Summary
			if c.State != check.OK {
				report.Checks[i].Remedy = "tell an owner or an operator, who can see the cause"
			}
		}
	}
	return rest.Send(w, http.StatusOK, report)
}

// retry answers POST /v1/checks:retry.
func (s Handlers) retry(w http.ResponseWriter, _ *http.Request) error {
	s.Monitor.Retry()
	return rest.NoContent(w, nil)
}

// getAlerts answers GET /v1/alerts.
func (s Handlers) getAlerts(w http.ResponseWriter, _ *http.Request) error {
	return rest.Send(w, http.StatusOK, s.Monitor.Recipients())
}

// putAlerts answers PUT /v1/alerts {addresses}.
func (s Handlers) putAlerts(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Addresses []string `json:"addresses"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.Addresses == nil {
		return fault.At("origin/api/status.putAlerts", fault.Invalid, "/addresses", "missing: send [] to turn alerts off")
	}

	out, err := s.Monitor.SetRecipients(in.Addresses, account.CallerOf(r.Context()).Actor())
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"addresses": strings.Join(out.Addresses, " ")})
	return rest.Send(w, http.StatusOK, out)
}

// testAlerts answers POST /v1/alerts:test.
func (s Handlers) testAlerts(w http.ResponseWriter, _ *http.Request) error {
	out, err := s.Monitor.SendTest()
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, out)
}
