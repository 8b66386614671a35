package session_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/internal/model"
)

func pass(id string) model.TokenRef { return model.TokenRef{Chain: 1, Contract: contract, ID: id} }

// withEvidence runs a test with a session of alice whose evidence names a token. Later answers wait
// until h.hold is closed.
func withEvidence(t *testing.T, id string, f func(t *testing.T, h *testEdge, g *model.Grant)) {
	underRule(t, nil, id, f)
}

func underRule(t *testing.T, rule *model.Rule, id string, f func(t *testing.T, h *testEdge, g *model.Grant)) {
	withEdge(t, session.Config{}, func(t *testing.T, h *testEdge) {
		h.rule = rule
		h.set(func() {
			h.answer = func(w model.Wallet) model.Verdict {
				return model.Verdict{Allowed: h.holders[w], Tokens: []model.TokenRef{pass(id)}, Blocks: []model.BlockRef{block(h.head)}}
			}
		})
		_, ticket := h.open(t, "v", alice)
		h.set(func() { h.hold = make(chan struct{}) })
		defer close(h.hold)
		f(t, h, h.Grant(ticket))
	})
}

func isHeld(g *model.Grant) bool {
	synctest.Wait()
	return g.Context.(interface{ Held() <-chan struct{} }).Held() != nil
}

func TestSaleOfTheNamedTokenHoldsResponsesUntilTheVerdict(t *testing.T) {
	for name, secondToken := range map[string]bool{"only token": false, "second token": true} {
		t.Run(name, func(t *testing.T) {
			withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
				h.set(func() { h.head, h.holders[alice] = 11, secondToken })
				h.OwnershipChanged(t.Context(), model.OwnershipChange{Block: block(11), Token: pass("1"), From: alice, To: bob})
				if !isHeld(g) {
					t.Fatal("responses are not held")
				}
				wantState(t, h.state(t, g.Session), model.Active, "")
				h.hold <- struct{}{}
				if isHeld(g) || (g.Context.Err() == nil) != secondToken {
					t.Errorf("after the verdict: held %t, grant ended with %v", isHeld(g), g.Context.Err())
				}
			})
		})
	}
}

func TestSaleOfACountedTokenHoldsResponsesUnlessItsAmountCanBeZero(t *testing.T) {
	erc721 := model.Rule{ERC721: &model.ERC721Rule{Chain: 1, Contract: contract, Min: 1}}
	erc1155 := model.Rule{ERC1155: &model.ERC1155Rule{Chain: 1, Contract: contract}}
	erc20 := model.Rule{ERC20: &model.ERC20Rule{Chain: 1, Contract: contract}}
	for name, rules := range map[string][]model.Rule{
		"ERC-721": {erc721}, "ERC-1155": {erc1155}, "ERC-20": {erc20}, "ERC-721 and ERC-1155": {erc721, erc1155},
	} {
		t.Run(name, func(t *testing.T) {
			underRule(t, &model.Rule{Any: rules}, "", func(t *testing.T, h *testEdge, g *model.Grant) {
				h.set(func() { h.head = 11 })
				if h.OwnershipChanged(t.Context(), sale); isHeld(g) != (name == "ERC-721") {
					t.Fatalf("held: %t", isHeld(g))
				}
				if h.hold <- struct{}{}; isHeld(g) || g.Context.Err() != nil {
					t.Error("responses do not continue, although alice has a second token")
				}
			})
		})
	}
}

func TestAnnouncedSaleOfAnAmountHoldsResponsesUntilTheVerdict(t *testing.T) {
	erc1155 := model.Rule{ERC1155: &model.ERC1155Rule{Chain: 1, Contract: contract, TokenID: "7"}}
	erc20 := model.Rule{ERC20: &model.ERC20Rule{Chain: 1, Contract: contract}}
	for name, c := range map[string]struct {
		rule                 model.Rule
		announced, journaled string // token ids
		from, to             model.Wallet
		held                 bool
	}{
		"ERC-20":              {erc20, "0", "0", alice, bob, true},
		"ERC-20 to her":       {erc20, "0", "0", bob, alice, false},
		"ERC-1155":            {erc1155, "7", "7", alice, bob, true},
		"ERC-1155 in a batch": {erc1155, "7", "0", alice, bob, true},
		"ERC-1155 to her":     {erc1155, "7", "7", bob, alice, false},
		"another ERC-1155 id": {erc1155, "8", "8", alice, bob, false},
	} {
		t.Run(name, func(t *testing.T) {
			underRule(t, &c.rule, "", func(t *testing.T, h *testEdge, g *model.Grant) {
				change := model.OwnershipChange{Block: block(11), Token: pass(c.announced), From: c.from, To: c.to}
				h.TransferAnnounced(change)
				if isHeld(g) != c.held {
					t.Fatalf("held after the announcement: %t", isHeld(g))
				}
				time.Sleep(400 * time.Millisecond) // fake time
				h.set(func() { h.head = 11 })
				change.Token.ID = c.journaled
				h.OwnershipChanged(t.Context(), change)
				time.Sleep(400 * time.Millisecond)
				if isHeld(g) != c.held {
					t.Fatalf("held before the verdict: %t", isHeld(g))
				}
				h.hold <- struct{}{}
				if isHeld(g) || g.Context.Err() != nil {
					t.Error("responses do not continue, although alice has kept enough")
				}
			})
		})
	}
}

func TestHoldWithoutAVerdictEndsInSuspension(t *testing.T) {
	withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
		h.transfer(alice, bob)
		time.Sleep(600 * time.Millisecond) // fake time
		wantState(t, h.state(t, g.Session), model.Suspended, "chain-stale")
		if isHeld(g) || g.Context.Err() == nil {
			t.Error("held responses were not ended")
		}
	})
}

func TestOtherChangesHoldNothing(t *testing.T) {
	for name, c := range map[string]struct {
		evidence string
		change   model.OwnershipChange
	}{
		"a gift":                          {"1", model.OwnershipChange{Block: block(11), Token: pass("2"), From: bob, To: alice}},
		"another token":                   {"1", model.OwnershipChange{Block: block(11), Token: pass("2"), From: alice, To: bob}},
		"to oneself":                      {"1", model.OwnershipChange{Block: block(11), Token: pass("1"), From: alice, To: alice}},
		"older than the evidence":         {"1", model.OwnershipChange{Block: block(9), Token: pass("1"), From: alice, To: bob}},
		"a gift that is counted":          {"", model.OwnershipChange{Block: block(11), Token: pass("2"), From: bob, To: alice}},
		"ERC-20 in an ERC-721's contract": {"0", model.OwnershipChange{Block: block(11), Token: pass("0"), From: alice, To: bob}},
	} {
		t.Run(name, func(t *testing.T) {
			withEvidence(t, c.evidence, func(t *testing.T, h *testEdge, g *model.Grant) {
				if h.OwnershipChanged(t.Context(), c.change); isHeld(g) {
					t.Error("responses are held")
				}
			})
		})
	}
}

func TestAnnouncedTransferThatNeverHappensOnlyDelays(t *testing.T) {
	withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
		if h.TransferAnnounced(model.OwnershipChange{Block: block(11), Token: pass("1"), From: alice, To: bob}); !isHeld(g) {
			t.Fatal("responses are not held")
		}
		time.Sleep(600 * time.Millisecond) // fake time
		if isHeld(g) || g.Context.Err() != nil {
			t.Error("responses do not continue")
		}
		wantState(t, h.state(t, g.Session), model.Active, "")
	})
}

func TestAnnouncedHoldLastsUntilTheVerdictOnceTheChangeArrives(t *testing.T) {
	withEvidence(t, "0", func(t *testing.T, h *testEdge, g *model.Grant) {
		c := model.OwnershipChange{Block: block(11), Token: pass("0"), From: alice, To: bob}
		h.TransferAnnounced(c)
		time.Sleep(400 * time.Millisecond) // fake time
		h.set(func() { h.head = 11 })
		h.OwnershipChanged(t.Context(), c)
		if time.Sleep(400 * time.Millisecond); !isHeld(g) {
			t.Fatal("the hold ended before the verdict")
		}
		if h.hold <- struct{}{}; isHeld(g) || g.Context.Err() != nil {
			t.Error("responses do not continue")
		}
	})
}

var sale = model.OwnershipChange{Block: block(11), Token: pass("1"), From: alice, To: bob}

// The verdict may come from another watcher, or belong to another change of the same block.
func TestVerdictAtTheAnnouncedBlockEndsTheHold(t *testing.T) {
	withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
		h.TransferAnnounced(sale)
		h.set(func() { h.head = 11 })
		h.OwnershipChanged(t.Context(), model.OwnershipChange{Block: block(11), Token: pass("2"), From: bob, To: alice})
		if !isHeld(g) {
			t.Fatal("responses are not held")
		}
		if h.hold <- struct{}{}; isHeld(g) || g.Context.Err() != nil {
			t.Error("responses do not continue")
		}
	})
}

func TestAnnouncementDuringAnEditSuspendsNobody(t *testing.T) {
	for name, c := range map[string]model.OwnershipChange{"a gift": {Block: block(11), Token: pass("2"), From: bob, To: alice}, "a sale that is never mined": sale} {
		t.Run(name, func(t *testing.T) {
			withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
				h.CatalogChanged("v", 2, false) // the catalog still returns version 1
				h.TransferAnnounced(c)
				time.Sleep(2 * time.Second) // fake time
				h.set(func() { h.version = 2 })
				time.Sleep(2 * time.Second)
				if isHeld(g) || g.Context.Err() != nil || h.questions(alice) != 1 {
					t.Errorf("held %t, grant ended with %v, %d questions", isHeld(g), g.Context.Err(), h.questions(alice))
				}
			})
		})
	}
}

func TestEditNeitherEndsNorProlongsAHold(t *testing.T) {
	for name, editFirst := range map[string]bool{"edit, then sale": true, "sale, then edit": false} {
		t.Run(name, func(t *testing.T) {
			withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
				if editFirst {
					h.changeGate("v", false)
					synctest.Wait()
				}
				h.transfer(alice, bob)
				h.changeGate("v", false)
				if time.Sleep(400 * time.Millisecond); !isHeld(g) { // fake time
					t.Fatal("responses are not held")
				}
				time.Sleep(100 * time.Millisecond)
				wantState(t, h.state(t, g.Session), model.Suspended, "chain-stale")
			})
		})
	}
}

func TestVideoThatBecomesPublicReleasesAHold(t *testing.T) {
	withEvidence(t, "1", func(t *testing.T, h *testEdge, g *model.Grant) {
		h.transfer(alice, bob)
		if h.changeGate("v", true); isHeld(g) || g.Context.Err() != nil {
			t.Error("responses do not continue")
		}
	})
}

func TestHoldOutlastsARenewal(t *testing.T) {
	withEdge(t, shortTTL, func(t *testing.T, h *testEdge) {
		h.set(func() {
			h.answer = func(model.Wallet) model.Verdict {
				return model.Verdict{Allowed: true, Tokens: []model.TokenRef{pass("1")}, Blocks: []model.BlockRef{block(h.head)}}
			}
		})
		info, ticket := h.openFor(t, time.Hour)
		h.play(ticket, 5*time.Second)
		time.Sleep(800 * time.Millisecond) // fake time; the renewal is due after 6 s
		h.Grant(ticket)
		h.TransferAnnounced(sale)
		time.Sleep(400 * time.Millisecond)
		if renewed := h.state(t, info.Session).ExpiresAt.After(info.ExpiresAt); !renewed || !isHeld(h.Grant(ticket)) {
			t.Errorf("renewed %t, held %t", renewed, isHeld(h.Grant(ticket)))
		}
	})
}
