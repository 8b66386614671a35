// Package apimodel runs random sequences of operations against a real origin and edge, and compares them with a
// simple model: who may do what, which file a viewer may read, and what is left on disk. Run it with `make api-model`.
//
// The model (model_*_test.go) restates the manual's rules and shares no code with the product. The generator
// (steps*_test.go) chooses each step from the model alone, so a seed gives the same steps whatever the timing. The
// driver (cluster*_test.go, compare_test.go) carries them out and checks the results.
//
// Nothing expires during a run, because the shortest lifetime is a minute. The test compares expiry times instead.
package apimodel
