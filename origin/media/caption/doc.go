// Package caption reads the text tracks of a source and writes them as WebVTT, which all HLS players understand.
//
// ffprobe delivers the packets as they are in the file; this package decodes them. So captions in an old encoding such as
// Windows-1251 are kept, which ffmpeg would drop. Bold, italic, underlined and raised text stays as it is; fonts, colours and
// exact positions are left to the player.
package caption
