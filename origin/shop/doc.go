// Package shop is where passes are sold. The code is in the packages below it; this one has the tests that span them.
//
// One purchase by card, from checkout to refund:
//
//  1. Checkout. origin/api/shop calls cards.Service.Checkout. That counts the buyer's network address (quota), has
//     passes.Checkouts.Hold reserve a pass and the money to mint it, and opens a session at Stripe (cards/stripe).
//  2. Payment. A webhook or a poll stores a trigger, which only names the session. For that, or when the buyer returns,
//     settle reads the session from Stripe. It calls passes.Checkouts.Fulfil, which stores an order and its pass in
//     PhaseMinting, and mail queues the buyer's link.
//  3. Minting. The worker of passes sends the transaction through sponsor.Ledger, which keeps the daily budget and pays
//     for each step once. When it is in a block, the pass is in PhaseHeld, and edges admit its holder.
//  4. Receipt. passes reports each Change. cards reads the order's passes.Status and marks it fulfilled, or unfulfilled
//     if the pass has failed or is overdue. The lists of orders, holders and customers translate the same status.
//  5. Renewal. Each invoice that a member pays is another trigger. cards/entitlement decides from all of her orders how long
//     the pass is to be valid, and reconcile calls passes.Checkouts.Renew.
//  6. Refund. settle finds that the money has gone back. If nothing else covers the pass, reconcile calls
//     passes.Orders.StartCancel, and it ends the subscription. The pass goes through PhaseBurning to PhaseCancelled, and
//     edges cut its holder off, even if she has resold it. reconcile makes the refund itself if cards/entitlement finds
//     that a payment has bought nothing.
//
// A claim link (passes.Orders, passes.Claims) and a gift (passes.Holders) begin at step 3. A sale for coins
// (passes.Sales) is a contract that mints by itself.
//
// After a restore, settle has passes/adoption bring back a collection that the database lacks. The order then takes the
// same steps, and step 3 finds its pass on the chain.
//
// Every step stores what is wanted before it acts, and can be repeated. Package due runs what waits and retries it, and
// paymonitor warns when the operator's money runs low.
//
// The tests here run the rules under synctest, with a simulated chain and Stripe. Those in test/faults/payments use
// real processes and chains, for crashes, restores and reorgs.
package shop
