// Package account records who may use an origin's API: members, who sign in with wallets, passkeys or single sign-on,
// API keys and upload links. It stores only hashes of secrets.
//
// Members, passkeys, identities, keys, invitations and recovery links are replicated: each origin merges the entries of the
// others, in any order. Sessions, login links and upload links are local to the origin that issued them. A write is
// on disk when its call returns.
//
// It also decides whether a grant is still backed by whoever made it (Maker, Need, Accounts.Valid), for its own
// grants and for those that other packages store.
package account
