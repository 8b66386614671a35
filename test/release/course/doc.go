// Package course follows docs/course.md from an empty studio to a traced leak, by the pages alone.
//
// The teacher uses Chromium, and every viewer has a Firefox of their own. The chain has blocks and a pool, a gate waits
// for a confirmation, and the provider limits calls (chain/rpc/rpctest). Stripe and the mail server are the demo's
// stand-ins, and the resale is a plain transfer.
//
// Run it with `make test-course`. This package prepares the cluster, and story.mjs has the steps. Screenshots go to
// test/artifacts, and with SCREENSHOTS=FOLDER the guide's pictures go there.
package course
