// Package cmaf parses CMAF init and media segments (ISO/IEC 14496-12, 23000-19) with a single track. It reads what is needed to
// check an encoder's output and to write playlists.
//
// The package has no state and accepts untrusted input: it never panics, and its memory use is limited to a small multiple of the
// input. Malformed input is Corrupt, unknown formats are Unsupported.
package cmaf
