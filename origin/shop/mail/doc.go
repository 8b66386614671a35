// Package mail sends claim links by email: when a creator asks for it, and when a buyer asks for theirs again.
//
// The outbox stores which order a message is about, but neither its address nor its link. Both are looked up when it
// is sent, so a cancelled, replaced or erased order sends nothing. A message is sent at least once: if the origin dies
// before it has stored the server's answer, the message is repeated with the same Message-ID.
//
// It also sends news about orders by card, the codes with which customers sign in, and notices to the site's team.
// While the server refuses the sender, throttles it or cannot be used, the outbox pauses and all messages wait. Health
// reports that; telling the team is left to the caller.
package mail
