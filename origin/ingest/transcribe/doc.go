// Package transcribe generates the captions of videos (decision 122).
//
// A request is stored as a job beside the video's record, so nothing here can hold up a publication. Jobs run one piece at
// a time, the oldest first, once their video has a transcoded file. Each piece's transcript is stored sealed before the
// next is sent: a restart, or a new request after a failure, pays for no finished piece again. If the video gets another
// file, its job starts over.
package transcribe
