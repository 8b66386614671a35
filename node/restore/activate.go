package restore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/process/chown"
	"github.com/streamgate/streamgate/node/passive"
)

// activeWithin bounds the wait for a running node, which builds its roles again.
const activeWithin = 2 * time.Minute

// markRestored tells the node that it is a copy. It asks for the original only to warn the operator, who may yet stop
// that before the first start.
func (n *node) markRestored() (err error) {
	state := passive.Restored(n.original, n.dir != "")
	if err := state.Write(n.conf); err != nil {
		return err
	}

	if !state.IsTrial {
		state.AnsweredAt, err = state.FindOriginal(n.ctx, n.conf)
	}
	n.whyPassive = state.Reason()
	return err
}

// Activate implements cli.Backups.
func (Verbs) Activate(ctx context.Context, c conf.Config, force bool) (out cli.Activated, err error) {
	effective, err := studio.Effective(c)
	if err != nil {
		return out, err
	}

	state := passive.Read(c)
	_, err = readiness(ctx, c)
	out = cli.Activated{WasPassive: state.Reason() != "", BackupsOff: effective.Backup.URL == "", IsRunning: err == nil}
	if state.ID == "" && !out.WasPassive { // it was never restored
		return out, nil
	}

	address, err := state.FindOriginal(ctx, c)
	if err != nil {
		return out, err
	}
	if address != "" && !force {
		return out, fmt.Errorf("the original still answers at %s, so nothing was changed. "+
			"Stop it with 'systemctl disable --now streamgate' there, or pass --force", address)
	}

	if err := state.Activated().Write(c); err != nil {
		return out, err
	}
	if err := chown.GiveBack(c.Node.DataDir, passive.File(c)); err != nil {
		return out, err
	}
	if !out.IsRunning {
		return out, nil
	}
	return out, awaitActive(ctx, c)
}

func awaitActive(ctx context.Context, c conf.Config) error {
	ctx, cancel := context.WithTimeout(ctx, activeWithin)
	defer cancel()

	for tick := time.Tick(pollEvery); ; {
		select {
		case <-ctx.Done():
			return errors.New("the copy is activated, but has not started again yet: see its log")
		case <-tick:
		}

		if report, err := readiness(ctx, c); err == nil && !strings.Contains(report, passive.Code) {
			return nil
		}
	}
}

// readiness returns the running node's reasons and warnings.
func readiness(ctx context.Context, c conf.Config) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()

	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+localAddress(c.Admin.Addr)+"/readyz", nil)
	if err != nil {
		return "", err
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request) // without a proxy
	if err != nil {
		return "", err
	}
	defer response.Body.Close()

	report, err := io.ReadAll(io.LimitReader(response.Body, 1<<20))
	return string(report), err
}
