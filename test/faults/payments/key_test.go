package payments

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/big"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/accounts/keystore"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// runbook runs the commands of docs/runbooks/change-paying-key.md, in the folder of the origin's key.
type runbook struct {
	*world
	text        string
	old         account
	collections []string
}

// newRunbook adds a second collection to the world.
func newRunbook(t *testing.T) *runbook {
	r := &runbook{world: newWorld(t, setup{})}
	root, err := harness.Root()
	r.must(err)
	text, err := os.ReadFile(filepath.Join(root, "docs/runbooks/change-paying-key.md"))
	r.must(err)
	r.text, r.old = string(text), r.operator
	r.must(os.Symlink(r.cluster.Path("origin-1.yaml"), r.cluster.Path("node.yaml")))
	r.collections = []string{r.pass}
	r.addCollection("Second")
	return r
}

func (r *runbook) addCollection(name string) {
	r.createCollection(name)
	r.awaitCollection("done")
	r.collections = append(r.collections, r.pass)
}

var codeBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// command returns the runbook's only command that contains a text.
func (r *runbook) command(with string) string {
	r.t.Helper()
	var found []string
	for _, block := range codeBlock.FindAllStringSubmatch(r.text, -1) {
		if strings.Contains(block[1], with) {
			found = append(found, strings.TrimSpace(block[1]))
		}
	}
	if len(found) != 1 {
		r.t.Fatalf("the runbook's commands with %q are %q", with, found)
	}
	return found[0]
}

func (r *runbook) shell(ctx context.Context, command string) (stdout string, err error) {
	cmd := exec.CommandContext(ctx, "sh", "-ec", `streamgate() { "$BINARY" "$@"; }; `+command)
	cmd.Dir = r.cluster.Data
	cmd.Env = append(r.cluster.CLI().Env, "PATH="+os.Getenv("PATH"), "BINARY="+r.cluster.Bin,
		"RPC="+r.chain.URL(), "OLD_ADDRESS="+r.old.address.Hex(), "PASS="+r.pass)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s%s", command, err, out, &stderr)
	}
	return string(out), err
}

// run runs the command that contains a text.
func (r *runbook) run(with string) string {
	r.t.Helper()
	out, err := r.shell(r.t.Context(), r.command(with))
	r.must(err)
	r.t.Logf("%s\n%s", r.command(with), out)
	return out
}

// makeKey makes the new key, and sends it coins.
func (r *runbook) makeKey() account {
	r.run("openssl rand")
	raw, err := os.ReadFile(r.cluster.Path("new.key"))
	r.must(err)
	key, err := crypto.HexToECDSA(strings.TrimSpace(string(raw)))
	r.must(err)
	made := account{key, crypto.PubkeyToAddress(key.PublicKey)}
	r.chain.Fund(made.address, big.NewInt(5*params.Ether))
	return made
}

func (r *runbook) switchTo(next account) {
	r.run("mv new.key paying.key")
	r.operator = next
	r.restartWithLimit(r.limit)
}

// awaitDoctor waits until doctor's check of the roles passes or fails, and returns it.
func (r *runbook) awaitDoctor(ok bool) (found cli.Finding) {
	r.t.Helper()
	wait.Eventually(r.t, fmt.Sprint("doctor finds the roles in order: ", ok), func(ctx context.Context) error {
		out, failed := r.shell(ctx, r.command("doctor")+" --json") // other checks may fail on this machine
		var all []cli.Finding
		if err := json.Unmarshal([]byte(out), &all); err != nil {
			return fmt.Errorf("%w: %w", err, failed)
		}
		i := slices.IndexFunc(all, func(f cli.Finding) bool { return strings.HasPrefix(f.Check, "roles on") })
		if i < 0 || all[i].OK != ok || all[i].Warning {
			return fmt.Errorf("it finds %+v", all)
		}
		found = all[i]
		return nil
	})
	return found
}

// rolesOf lists an account's roles in all collections.
func (r *runbook) rolesOf(a common.Address) (has []string) {
	defer func(pass string) { r.pass = pass }(r.pass)
	for _, r.pass = range r.collections {
		for _, name := range operator.Roles() {
			role, err := operator.RoleHash(name)
			r.must(err)
			if new(big.Int).SetBytes(r.read(bindings.NewAccessPass().PackHasRole(role, a))).Sign() > 0 {
				has = append(has, name)
			}
		}
	}
	return has
}

func (r *runbook) wantHandedOver() {
	r.t.Helper()
	if old, now := r.rolesOf(r.old.address), r.rolesOf(r.operator.address); len(old) > 0 || len(now) != 4*len(r.collections) {
		r.t.Errorf("the old key has the roles %v, the new one %v", old, now)
	}
}

func TestPayingKeyIsChangedByTheRunbook(t *testing.T) {
	r := newRunbook(t)
	earlier := r.claimed("1", common.Address{1})
	next := r.makeKey()
	if out := r.run("add-key new.key --key-file"); !strings.Contains(out, next.address.Hex()) {
		t.Errorf("the new address is not in %q", out)
	}
	if _, err := r.shell(t.Context(), strings.Replace(r.command("remove-key old.key"), "old.key", "paying.key", 1)); err == nil {
		t.Error("a key removed itself")
	}

	// A claim of the old key is pending during the switch.
	r.chain.Pause()
	pending := r.claim("2", common.Address{2})
	r.awaitPending(1)
	r.switchTo(next)
	r.chain.Resume()
	r.awaitOrder("2", "claimed")
	r.wantOwner(pending, common.Address{2})
	r.awaitDoctor(true)

	r.run("remove-key old.key")
	r.wantHandedOver()
	r.claimed("3", common.Address{3})
	r.cancelled(earlier)
	r.cancelled(pending)
	if out := r.run("remove-key old.key"); strings.Count(out, "nothing to change") != 2 {
		t.Errorf("repeating the command: %s", out)
	}
}

func TestSecondAdminReplacesALostKey(t *testing.T) {
	r := newRunbook(t)
	earlier, pass := r.claimed("1", common.Address{1}), r.pass
	admin := r.newAccount()
	r.chain.Fund(admin.address, big.NewInt(params.Ether))
	sealed, err := keystore.EncryptKey(&keystore.Key{Address: admin.address, PrivateKey: admin.key}, "secret",
		keystore.LightScryptN, keystore.LightScryptP)
	r.must(err)
	r.must(os.WriteFile(r.cluster.Path("admin.json"), sealed, 0o600))
	r.must(os.WriteFile(r.cluster.Path("password"), []byte("secret"), 0o600))

	r.origin.Config.Origin.Claims.Admin = admin.address.Hex()
	r.restartWithLimit(r.limit)
	r.addCollection("Later")
	r.pass = pass
	wait.Eventually(t, "old and new collections have the second admin", func(context.Context) error {
		if has := r.rolesOf(admin.address); !slices.Equal(has, []string{"admin", "admin", "admin"}) {
			return fmt.Errorf("it has the roles %v", has)
		}
		return nil
	})

	// The operator changes the key without the runbook.
	next := r.makeKey()
	r.must(os.WriteFile(r.cluster.Path("paying.key"), []byte(hex.EncodeToString(crypto.FromECDSA(next.key))), 0o600))
	r.operator = next
	r.restartWithLimit(r.limit)
	found := r.awaitDoctor(false)
	t.Logf("%+v", found)
	if !strings.Contains(found.Says, "2 more") || !strings.Contains(found.Fix, "add-key "+next.address.Hex()) {
		t.Errorf("%+v", found)
	}
	log, err := os.ReadFile(r.origin.Log)
	r.must(err)
	if !strings.Contains(string(log), "paying key lacks roles") {
		t.Error("the log does not say that roles are missing")
	}

	r.run(`remove-key "$OLD_ADDRESS"`)
	r.run("add-key new.key --keystore")
	r.awaitDoctor(true) // without a restart
	r.wantHandedOver()
	r.claimed("2", common.Address{2})
	r.cancelled(earlier)
}

func TestCollectionThatRefusesTheSecondAdminHoldsUpNothing(t *testing.T) {
	r := newRunbook(t)
	_, err := r.shell(t.Context(), fmt.Sprintf(`streamgate contract revoke-role %s admin %s --key-file paying.key --rpc "$RPC"`,
		r.pass, r.old.address))
	r.must(err)
	admin := r.newAccount()
	r.origin.Config.Origin.Claims.Admin = admin.address.Hex()
	r.restartWithLimit(r.limit)
	r.cancelled(r.claimed("1", common.Address{1}))
	r.addCollection("Later")
	wait.Eventually(t, "the other collections have the second admin", func(ctx context.Context) error {
		report, err := r.origin.Admin(ctx, "/readyz")
		if has := r.rolesOf(admin.address); err != nil || len(has) != 2 || !strings.Contains(string(report), "admin-missing") {
			return fmt.Errorf("it has the roles %v; %s %w", has, report, err)
		}
		return nil
	})
}
