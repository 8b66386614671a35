// Package speech turns the sound of a packaged video into captions, through a server with OpenAI's transcription API.
//
// ReadPiece decodes a few minutes and cuts them where it is quiet, a Client has them transcribed, and Cues makes the
// captions of all pieces. It stores nothing: origin/ingest/transcribe does that.
//
// Models invent text for silence and music, repeat one line for minutes, and return sentences of half a minute. So no
// answer is taken as it is: it is checked against the sound, and the cues are written here.
//
// A caption has at most two lines of 42 characters, or 21 in Chinese and Japanese, and lasts at most 7 s.
package speech
