package probe

import (
	"errors"
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// refuse makes an error that tells the creator why the file is not accepted.
func refuse(k fault.Kind, format string, args ...any) error {
	return fault.At(op, k, "file", format, args...)
}

// tentativeRefusal wraps a refusal that may be wrong if only a part of the file was there.
type tentativeRefusal struct{ error }

// Unwrap returns the refusal.
func (d tentativeRefusal) Unwrap() error { return d.error }

func isDoubt(err error) bool {
	var d tentativeRefusal
	return errors.As(err, &d)
}

var tooBig = regexp.MustCompile(`Picture size (\d{1,9}x\d{1,9}) exceeds`)

// explain turns ffprobe's failure into a reason for the creator.
func (p *Prober) explain(err error, path string) error {
	var f *sandbox.Failure
	if !errors.As(err, &f) {
		return fault.Wrap(op, err)
	}
	if f.Limit != "" {
		return tentativeRefusal{refuse(fault.TooLarge, "checking the file exceeded the %s limit: it may be damaged", f.Limit)}
	}
	if f.Code < 0 || f.Code > 1 && f.Code != 255 {
		return fault.As(op, fault.Internal, f) // ffprobe was killed, or the sandbox failed
	}
	if m := tooBig.FindStringSubmatch(f.Stderr); m != nil {
		return refuse(fault.TooLarge, "the picture is %s pixels, limit %d megapixels", m[1], p.cfg.MaxPixels/1e6)
	}
	if n := trackNotOpened(err); n >= 0 {
		return refuse(fault.Unsupported, "track %d of the file has a codec that ffmpeg cannot decode. Export the film without it, as MP4 or MOV", n+1)
	}
	if cutIndex(f.Stderr) && isMP4(path) {
		err = refuse(fault.Invalid, "the file breaks off: its index, which comes last, is missing or incomplete. Copy the file again from the device that recorded it. If that does not help, the recording was interrupted")
	} else {
		err = refuse(fault.Unsupported, "this file format is not supported, or the beginning of the file is damaged. Supported are: %s", container.Names())
	}
	return otherFileType(path, err)
}

// cutIndex reports whether ffprobe's messages mean that an MP4 ends before its index or within it.
func cutIndex(said string) bool {
	return strings.Contains(said, "moov atom not found") || strings.Contains(said, "error reading header") && strings.Contains(said, "End of file")
}

// otherFileType returns a better reason than err if the file is of a well-known type that is no video.
func otherFileType(path string, err error) error {
	head, readErr := readStart(path)
	if what := container.Foreign(head); readErr == nil && what != "" {
		return refuse(fault.Unsupported, "the file %s", what)
	}
	return err
}

// readStart reads the start of a file.
func readStart(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, container.HeadBytes))
}
