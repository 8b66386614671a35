// Package e2e tests the main job with real processes: upload, play, lose the right, get it back,
// and fail over.
//
// Tests that leave all nodes alone share one cluster and restore what they change. A test that
// kills, freezes, drains or restarts a node has its own. -short skips the slow tests, and times
// are judged only with TIMED=yes.
package e2e
