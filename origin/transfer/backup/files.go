package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
)

// files copies the files of the node. One that is growing is copied up to the size that it had.
func (r *run) files(ctx context.Context) error {
	folder := r.folderOf(r.src.Node, Files, "")
	there, err := r.list(ctx, folder)
	if err != nil {
		return err
	}
	all, err := r.src.Files()
	if err != nil {
		return err
	}
	w := &writer{run: r, folder: folder, there: there, group: Group{Kind: Files}}
	copied := r.copiedFiles(ctx, folder)
	buf := make([]byte, 0, partBytes+sealBytes)
	for i, f := range all {
		if w.reuseFile(f, copied[f.Name]) {
			continue
		}
		if err := w.file(ctx, f, buf); err != nil {
			return err
		}
		r.report(Progress{Step: "files", Done: int64(i + 1), Total: int64(len(all)), Bytes: r.sent.Load()})
	}
	return w.finish(ctx)
}

// copiedFile is a file of the last backup.
type copiedFile struct {
	File
	parts []part
}

// copiedFiles returns the files that a prompt backup need not read again, by name: uploads, which can have gigabytes.
// Small files are always read, because two changes of one can have the same time.
func (r *run) copiedFiles(ctx context.Context, folder string) map[string]copiedFile {
	var last index
	if !r.isPrompt || r.readJSON(ctx, indexFolder+folder+r.before[folder].Index, &last) != nil {
		return nil
	}

	out := map[string]copiedFile{}
	for _, f := range last.Files {
		if f.Size >= partBytes {
			out[f.Name] = copiedFile{f, last.Parts[:f.Parts]}
		}
		last.Parts = last.Parts[f.Parts:]
	}
	return out
}

// reuseFile adds the last backup's copy of a file, and reports false if there is none or the file has changed.
func (w *writer) reuseFile(f File, copied copiedFile) bool {
	info, err := os.Stat(f.path)
	if err != nil || info.Size() != copied.Size || !info.ModTime().Equal(copied.Modified) {
		return false
	}

	for _, p := range copied.parts {
		w.keep(p)
	}
	w.index.Files = append(w.index.Files, copied.File)
	return true
}

func (w *writer) file(ctx context.Context, f File, buf []byte) error {
	var in io.Reader = bytes.NewReader(f.data)
	f.Size = int64(len(f.data))
	if f.path != "" {
		file, err := os.Open(f.path)
		if errors.Is(err, fs.ErrNotExist) { // deleted meanwhile
			return nil
		}
		if err != nil {
			return err
		}
		defer file.Close()
		info, err := file.Stat()
		if err != nil {
			return err
		}
		in, f.Size, f.Modified = io.LimitReader(file, info.Size()), info.Size(), info.ModTime().UTC()
	}
	var copied int64
	for copied < f.Size {
		body := begin(buf)
		body = body[:headBytes+int(min(partBytes, f.Size-copied))]
		n, err := io.ReadFull(in, body[headBytes:])
		if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
			return err
		}
		if n == 0 { // it became shorter
			break
		}
		body = body[:headBytes+n]
		if err := w.add(ctx, w.seal.name([]byte("file"), body[headBytes:]), body, nil); err != nil {
			return err
		}
		f.Parts++
		copied += int64(n)
	}
	f.Size = copied
	w.index.Files = append(w.index.Files, f)
	return nil
}
