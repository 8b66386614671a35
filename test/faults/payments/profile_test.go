package payments

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// streamgate runs a command that is not in the runbook.
func (r *runbook) streamgate(arguments string) string {
	r.t.Helper()
	out, err := r.shell(r.t.Context(), "streamgate "+arguments)
	r.must(err)
	return out
}

func (r *runbook) awaitRoyalty(owner model.Address, bps uint16) (found model.PassProfile) {
	r.t.Helper()
	wait.Eventually(r.t, "the chain has the royalty, and the origin knows that", func(context.Context) (err error) {
		found, err = operator.ProfileOf(r.read(operator.ProfileCall()))
		shown := r.streamgate("passes list --json")
		if err != nil || found.Owner != owner || found.RoyaltyBps != bps || strings.Contains(shown, `"state": "waiting"`) {
			return fmt.Errorf("%+v, %s: %w", found, shown, err)
		}
		return nil
	})
	return found
}

func TestRunbookRestoresTheProfileThatAThiefHasChanged(t *testing.T) {
	r := newRunbook(t)
	owner, thief := r.newAccount().address, r.newAccount().address
	r.streamgate(`passes set-profile "$PASS" --royalty 5 --owner ` + owner.Hex())
	before := r.awaitRoyalty(model.Address(owner), 500)
	r.streamgate(`contract set-profile "$PASS" --royalty 25 --link https://other.example --key-file paying.key --rpc "$RPC" --owner ` + thief.Hex())

	next := r.makeKey()
	r.run("add-key new.key --key-file")
	r.switchTo(next)
	r.run("remove-key old.key")

	want := thief.Hex() + ", a royalty of 25 %, another link"
	for _, said := range []string{r.awaitDoctor(false).Says, r.streamgate("passes list --json")} {
		if !strings.Contains(said, want) {
			t.Errorf("%s, want %q", said, want)
		}
	}

	r.run("passes set-profile")
	if after := r.awaitRoyalty(model.Address(owner), 500); after.Link != before.Link {
		t.Errorf("%+v, want %+v", after, before)
	}
	r.restartWithLimit(r.limit)
	r.awaitDoctor(true)
}

func TestRevokingEndsASaleAndARoyaltyOnTheChain(t *testing.T) {
	r := newRunbook(t)
	payee := r.newAccount().address
	r.streamgate(`passes set-profile "$PASS" --royalty 25 --owner ` + payee.Hex())
	r.streamgate(`passes sell "$PASS" --number 5 --price 0.01 --creator ` + payee.Hex())
	r.awaitRoyalty(model.Address(payee), 2500)

	listed := r.streamgate("grant list --kind sale")
	sale := common.HexToAddress(regexp.MustCompile(`-(0x\w+)`).FindStringSubmatch(listed)[1])
	awaitRoles := func(want ...string) {
		wait.Eventually(t, fmt.Sprint("the sale has the roles ", want), func(context.Context) error {
			if has := r.rolesOf(sale); !slices.Equal(has, want) {
				return fmt.Errorf("it has %v", has)
			}
			return nil
		})
	}
	awaitRoles("minter")

	r.restartWithLimit(r.limit)
	if ended := r.streamgate("grant revoke admin"); strings.Count(ended, payee.Hex()) != 2 {
		t.Errorf("%s", ended)
	}
	awaitRoles()
	r.awaitRoyalty(model.Address{}, 0)
}
