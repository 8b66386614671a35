// Package trialplay plays the built-in video at an edge as a viewer would, and asks a watcher to decide a gate.
//
// It reports the outcome of each request, and leaves the verdict to its caller. An outcome is Wrong only if neither
// load nor the network explains it.
//
// # The steps of a play
//
//   - begin: over the cluster's mutual TLS, the edge issues a credential, and gives a new wallet a simulated token.
//   - connect, sign-in: the port for viewers answers, and wallets sign in.
//   - refusal: a viewer without a login, and a wallet without the token, get no session.
//   - admission: the wallet with the token gets one.
//   - playlist, init, key, segment: the video decrypts to the expected bytes.
//   - transfer, cut-off: the wallet loses the token, and is refused segments and keys.
//   - close: the session ends.
package trialplay
