// Package precheck tells creators before an upload whether the origin will accept a file.
//
// The client sends the size of the file and the parts that the answer asks for: the beginning and,
// if the format has one, the index, which may be at the end. The parts are written into a sparse
// file of the same size, which goes through the same probe as uploads. Clients therefore need no
// knowledge of file formats.
//
// Nothing is stored between two requests, so any origin of a cluster can answer each of them.
package precheck
