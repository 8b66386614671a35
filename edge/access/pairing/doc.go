// Package pairing lets a wallet on a phone open a video on another screen, such as a television
// (the device flow of RFC 8628, adapted).
//
// The screen shows a code, and the viewer types it on the phone. The wallet there signs a message
// that names the video and the code. The browser that asked for the code, and no other, then gets a
// login that opens this one video. Scanning the QR code approves nothing: it only leads to the page
// where the code is typed.
//
// An origin keeps the pairings, so screen and phone can use different edges. Without one, the phone is sent to the
// edge of the screen.
package pairing
