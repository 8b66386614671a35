// Package apimodel runs random sequences of operations against a real origin and edge, and compares them with a
// simple model: who may do what, which file a viewer may read, and what is left on disk. Run it with `make api-model`.
//
// The model (model_*_test.go) restates the manual's rules and shares no code with the product. The generator
// (steps*_test.go) chooses each step from the model alone, so a seed gives the same steps whatever the timing. The
// driver (cluster*_test.go, compare_test.go) carries them out and checks the results.
//
// Nothing expires during a run, because the shortest lifetime is a minute. The test compares expiry times instead.
//
// The steps cover people, keys, webhooks, node codes, uploads and videos, and restart nodes, also after kill -9 during
// transcoding. Callers include ended keys, removed members and test keys. After each step, the test compares the
// status, any expiry time, the grants that ended, and the folders uploads and work. Every 200 steps and after each
// restart, it also compares every credential ever issued, the lists, the reserved disk space, and which files each
// session can read.
//
// The seed fixes the steps, and a disagreement prints all steps up to it. Without a cluster, go test -short -v
// ./test/faults/apimodel counts how often the generator reaches each situation in situations_test.go; the default seed
// must reach all.
//
// The model has one origin with the embedded database, and no chains, previews or linked wallets.
package apimodel
