package cli

import (
	"bytes"
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model/evm"
)

// fakeRoles changes the minter role on chain 5, or fails with a problem.
type fakeRoles struct {
	Contracts
	problem string
}

func (f fakeRoles) SetAllRoles(_ context.Context, _ TxOptions, what AllRoles) (RoleChanges, error) {
	out := RoleChanges{Chain: 5, Account: bob}
	for _, contract := range what.Collections[5] {
		out.Collections = append(out.Collections,
			RoleChange{Contract: evm.Checksum(contract), Roles: []string{"minter"}, Problem: f.problem})
	}
	return out, nil
}

func TestAddKeyFailsUnlessAllCollectionsAreDone(t *testing.T) {
	for name, tc := range map[string]struct {
		chain                int
		state, problem, says string
	}{
		"a failed collection":   {5, "failed", "", ""},
		"one is being deployed": {5, "sent", "", bob + " is still being deployed"},
		"one on another chain":  {6, "done", "", "no --rpc is for chain 6"},
		"a refused transaction": {5, "done", "not an admin", "2 failed on chain 5"},
	} {
		t.Run(name, func(t *testing.T) {
			origin := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprintf(w, `{"passes":[{"contract":%q,"chain":5,"state":"done"},{"contract":%q,"chain":%d,"state":%q}]}`,
					pass, bob, tc.chain, tc.state)
			}))
			defer origin.Close()
			ca := saved(t, "ca.pem", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: origin.Certificate().Raw})))
			var out, errs bytes.Buffer
			code := Run(t.Context(), Deps{Out: &out, Err: &errs, Contracts: fakeRoles{problem: tc.problem}},
				[]string{"contract", "add-key", bob, "--key-file", "k", "--server", origin.URL, "--ca", ca})
			if (code == ExitDone) != (tc.says == "") || !strings.Contains(errs.String(), tc.says) {
				t.Errorf("exit code %d with %q, want %q", code, &errs, tc.says)
			}
			if !strings.Contains(out.String(), pass+"  granted minter") {
				t.Errorf("it printed %q", &out)
			}
		})
	}
}
