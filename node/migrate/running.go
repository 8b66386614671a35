package migrate

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
)

// maxAnswer limits the JSON of a status.
const maxAnswer = 1 << 20

// node is the running node of this machine.
type node struct {
	url, token string
	http       *http.Client
}

func newNode(c conf.Config) (*node, error) {
	token, err := textfile.ReadFile(c.Origin.AdminTokenFile)
	if err != nil {
		return nil, fault.As("node/migrate", fault.Invalid, err)
	}
	return &node{url: "http://" + localAddress(c.Admin.Addr) + "/migration", token: strings.TrimSpace(string(token)),
		http: &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}}, nil // a proxy must not see the token
}

// localAddress returns where this machine reaches a listener.
func localAddress(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return addr
	}
	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		return net.JoinHostPort("localhost", port)
	}
	return addr
}

func (n *node) ask(ctx context.Context, method string, body any) (st migrate.Status, err error) {
	const op = "node/migrate.ask"
	raw, err := json.Marshal(body)
	if err != nil {
		return st, fault.Wrap(op, err)
	}
	req, err := http.NewRequestWithContext(ctx, method, n.url, bytes.NewReader(raw))
	if err != nil {
		return st, fault.Wrap(op, err)
	}
	req.Header.Set("Authorization", "Bearer "+n.token)
	resp, err := n.http.Do(req)
	if err != nil {
		return st, err
	}
	defer resp.Body.Close()
	switch resp.StatusCode {
	case http.StatusOK:
		return st, json.NewDecoder(io.LimitReader(resp.Body, maxAnswer)).Decode(&st)
	case http.StatusNotFound:
		return st, fault.New(op, fault.Conflict, "this origin shares a database already, or it runs another release: then restart it")
	}
	return st, fault.New(op, fault.Invalid, "the node answers with status %d", resp.StatusCode)
}

// move lets the node move, and waits for the end. If ctx ends, the node stops the move.
func (n *node) move(ctx context.Context, r migrate.Request, report func(migrate.Progress)) (migrate.Status, error) {
	st, err := n.ask(ctx, http.MethodPost, r)
	if err != nil {
		return st, err
	}
	seen := time.Now()
	for {
		switch st.State {
		case migrate.Done, migrate.Checked:
			return st, nil
		case migrate.Failed:
			return st, errors.New(st.Error)
		case migrate.Idle: // it has started again before the end
			st, err = n.ask(ctx, http.MethodPost, r)
		}
		if st.Progress != nil && err == nil {
			report(*st.Progress)
		}
		select {
		case <-ctx.Done():
			return n.stop(context.WithoutCancel(ctx))
		case <-time.After(askEvery):
		}
		next, err := n.ask(ctx, http.MethodGet, nil)
		switch {
		case err == nil:
			st, seen = next, time.Now()
		case fault.KindOf(err) == fault.Conflict, time.Since(seen) > patience:
			return st, fault.New("node/migrate.move", fault.Unavailable, "the node has exited: start it and run this command again to resume (%w)", err)
		}
	}
}

// stop ends a move, unless it has succeeded.
func (n *node) stop(ctx context.Context) (st migrate.Status, err error) {
	const op = "node/migrate.stop"
	ctx, cancel := context.WithTimeout(ctx, stopTime)
	defer cancel()
	for method := http.MethodDelete; ; method = http.MethodGet {
		if st, err = n.ask(ctx, method, nil); err == nil && st.State == migrate.Done {
			return st, nil
		}
		if err == nil && st.State != migrate.Moving {
			return st, fault.New(op, fault.Unavailable, "stopped: the origin still uses its old storage; run the same command to resume")
		}
		select {
		case <-ctx.Done():
			return st, fault.New(op, fault.Unavailable, "the node did not confirm the stop: run the same command to see its state")
		case <-time.After(askEvery):
		}
	}
}
