package ticket_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

func TestSessionIDSaysHowLongItIsRenewable(t *testing.T) {
	login := model.LoginIDOf([]byte("login"))
	for given, want := range map[time.Duration]time.Duration{-time.Hour: 0, 59 * time.Second: 0, 90 * time.Second: time.Minute, 6 * time.Hour: 6 * time.Hour, 48 * time.Hour: 12 * time.Hour} {
		id := ticket.Renewable(model.NewSessionID(login).ForFile(7), given)
		if got := ticket.RenewableFor(id); got != want || id.Login() != login || id.File() != 7 {
			t.Errorf("%v: %q is renewable for %v, want %v", given, id, got, want)
		}
	}
}
