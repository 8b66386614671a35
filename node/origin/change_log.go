package origin

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/rest"
)

// changeLog has the changes in the audit log backed up promptly, and copies them to the node's log. Whoever goes back to
// an older database finds there what they have to repeat.
type changeLog struct {
	api.Auditor
	log          *zap.Logger
	promptBackup func()
}

// loggedIDs are the details of an audit line that name what was changed. Others can name people or wallets.
var loggedIDs = []string{"member", "invitation", "key", "link", "upload_link", "grant", "node", "role", "webhook",
	"contract", "token_id", "sale"}

// Append implements api.Auditor.
func (c changeLog) Append(ctx context.Context, lines ...catalog.Line) error {
	if slices.ContainsFunc(lines, needsBackup) {
		defer c.promptBackup() // afterwards, so that the backup has the lines
	}

	for _, l := range lines {
		if l.Outcome != "done" || l.Session != "" { // sessions of viewers are no changes
			continue
		}
		fields := []zap.Field{zap.String("action", l.Action), zap.String("actor", l.Actor)}
		if l.Video != "" {
			fields = append(fields, zap.String("video", string(l.Video)))
		}
		var detail map[string]any
		_ = json.Unmarshal(l.Detail, &detail) // most lines have none
		for _, name := range loggedIDs {
			if id, is := detail[name].(string); is {
				fields = append(fields, zap.String("of_"+name, id))
			}
		}
		c.log.Info("change made", fields...)
	}
	return c.Auditor.Append(ctx, lines...)
}

// routineActions are frequent, and take nothing from anybody. All other actions in the audit log prompt a backup, so
// a new kind of revocation cannot be forgotten.
var routineActions = []string{"studio.login", "loginLink.create", "preview.start", "viewerSession.open", "viewerLink.create",
	"claimLink.create", "claimLink.mail", "upload.create", "upload.fetch", "uploadLink.create", "video.create",
	"video.download", "video.export", "customers.export"}

// customersRevocations are the paths at which customers sign devices out, or take a pass from a passkey. They are not audited.
var customersRevocations = []string{"/v1/account:signOut", "/v1/account:signOutAll", "/v1/account:move", "/v1/account:recover",
	"/v1/claims:move", "/v1/claims:recover"}

func (r *role) promptBackup() { r.checked.Backups.Prompt() }

func needsBackup(l catalog.Line) bool {
	return l.Outcome == "done" && !slices.Contains(routineActions, l.Action)
}

// promptingFor calls prompt after each of customersRevocations that a handler has carried out.
func promptingFor(h http.Handler, prompt func()) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || !slices.Contains(customersRevocations, r.URL.Path) {
			h.ServeHTTP(w, r)
			return
		}

		answer := &rest.Recorder{ResponseWriter: w}
		h.ServeHTTP(answer, r)
		if answer.Status() < http.StatusMultipleChoices {
			prompt()
		}
	})
}

// promptingSource covers the changes of videos that take effect after their request, such as a trim or the gate of a series.
type promptingSource struct {
	event.Source
	prompt func()
}

// DropEvents implements event.Source.
func (s promptingSource) DropEvents(events []model.Event) error {
	isChange := func(e model.Event) bool { return e.Type != model.VideoCreated && e.Type != model.UploadCompleted }
	if slices.ContainsFunc(events, isChange) {
		s.prompt()
	}
	return s.Source.DropEvents(events)
}
