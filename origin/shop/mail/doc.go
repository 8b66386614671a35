// Package mail sends claim links by email: when a creator asks for it, and when a buyer asks for theirs again.
//
// The outbox stores which order a message is about, but neither its address nor its link. Both are looked up when it
// is sent, so a cancelled, replaced or erased order sends nothing. A message is sent at least once: if the origin dies
// before it has stored the server's answer, the message is repeated with the same Message-ID.
//
// It also sends news about orders by card, the codes with which customers sign in, and notices to the site's team.
// While the server refuses the sender, throttles it or cannot be used, the outbox pauses and all messages wait. Health
// reports that; telling the team is left to the caller.
//
// # When the server fails
//
// The outbox pauses if the sender is refused (any 5xx to MAIL FROM, "554 5.2.252", "Relay access denied"), at a quota
// or a rate limit (421, 432, 454, "550 5.4.5"), and without a connection, TLS or the right password. A refused
// recipient ("550 5.1.1") fails only that email. Three other failures in a row pause the outbox too, but an email that
// fails while the server accepts others counts as deferred. Each retry sends the most urgent email and one other, and
// the first success ends the pause. An intermittent rate limit is logged once an hour.
package mail
