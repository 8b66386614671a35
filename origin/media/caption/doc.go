// Package caption reads captions, from a file of their own or from the text tracks of a source, and writes them as
// WebVTT, which all HLS players understand.
//
// ParseFile reads what creators upload, and reports what it left out or changed. ParseStored reads back what this
// package wrote, and changes nothing. For a source, ffprobe extracts the raw packets and this package decodes them.
// That preserves captions in legacy encodings such as Windows-1251, which ffmpeg would drop.
//
// Bold, italic, underlined and raised text is preserved, and so is ruby; fonts, colours and exact positions are left
// to the player.
//
// # How files are read
//
//   - WebVTT: only an empty line ends a caption. Comments, speakers' names and the times of single words are left out.
//   - SubRip: numbers and empty lines may be missing, and ASS overrides apply.
//   - SubStation Alpha: comments, drawings and text in braces are left out. A sign in several layers appears once.
//   - TTML: of several languages, the track's is read, or else the first. The file's frame rate takes precedence over
//     the caller's.
//   - MicroDVD: without a frame rate in its first line, the video's frame rate applies.
//   - Only known tags are markup, so List<String> stays as written. HTML entities become their characters.
//   - A file that was encoded twice is repaired. A file that clearly does not use its language's Latin script is
//     refused.
//   - A caption whose end is missing, or before its start, lasts until the next caption, at most 5 s. A caption that
//     starts after the video ends is saved, but not shown. If all do, the file is refused unless there is a shift.
package caption
