// Package cards sells passes through the creator's own Stripe account, once or as memberships. It never sees a card.
//
// One function, settle, reads the current state of a Checkout Session and makes the pass agree with it. The buyer's
// return, webhooks and a slow poll only say which session to read, so events may be late, repeated, shuffled or lost.
// A session's metadata has all that minting its pass needs, so the same holds after a backup is restored.
//
// Minting, renewing and burning are left to origin/shop/passes, and so are the buyer's name, address and wallet. It
// reports each change of an order, and follow.go notes what that means for its payment.
package cards
