// Package caption reads the text tracks of a source and writes them as WebVTT, which all HLS players understand.
//
// ffprobe extracts the raw packets and this package decodes them. That preserves captions in legacy encodings such
// as Windows-1251, which ffmpeg would drop. Bold, italic, underlined and raised text is preserved; fonts, colours
// and exact positions are left to the player.
package caption
