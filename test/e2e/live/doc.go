// Package live tests shows from a real encoder to real players. With -short, only the main path runs.
package live
