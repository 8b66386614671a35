package conf

import (
	"cmp"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// maxConfigBytes bounds a configuration file; a larger one is the wrong file.
const maxConfigBytes = 1 << 20

// SystemFile is the configuration of the node that runs as a service of this machine.
const SystemFile = "/etc/streamgate/streamgate.yaml"

// IsSystemFile reports whether a path leads to SystemFile.
func IsSystemFile(path string) bool {
	named, _ := os.Stat(path) // nil is the same as no file
	system, _ := os.Stat(SystemFile)
	return path == SystemFile || os.SameFile(named, system)
}

// Load starts with the defaults, applies the file (none if path is empty), the variables in
// environ and roles (nil to keep those so far), and validates the result. If the file or a
// variable cannot be read, it returns the zero Config; if a setting is invalid, it returns the
// Config with the error.
func Load(path string, environ []string, roles []model.Role) (Config, error) {
	c := Default()
	if path != "" {
		if err := readFile(path, &c); err != nil {
			return Config{}, err
		}
	}
	if err := applyVariables(environ, &c); err != nil {
		return Config{}, fault.Wrap("internal/conf.Load", err)
	}
	if roles != nil {
		c.Roles = roles
	}
	c.normalize()
	if address, changed := c.Cluster.NewAddress(); changed {
		c.replaceDetectedAddress(address)
	}
	c.Node.MinFreeBytes = cmp.Or(c.Node.MinFreeBytes, defaultReserve)
	c.Node.IndexBytes = cmp.Or(c.Node.IndexBytes, defaultIndex)
	return c, c.Validate()
}

func readFile(path string, c *Config) error {
	b, err := textfile.File(path, maxConfigBytes)
	if err != nil {
		return fault.Wrap("internal/conf.Load", err)
	}
	if err := Parse(b, c); err != nil {
		return fault.New("internal/conf.Load", fault.Invalid, "%s: %w", path, err)
	}
	return nil
}

// GSODisabled reports whether the operator has disabled UDP segmentation offload (GSO)
// with the variable of quic-go.
func GSODisabled() bool {
	off, err := strconv.ParseBool(os.Getenv("QUIC_GO_DISABLE_GSO"))
	return err == nil && off
}

// GCTuned reports whether the operator has tuned Go's garbage collector.
func GCTuned() bool {
	return os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != ""
}

// HugePagesOff reports whether the operator has told Go to keep huge pages out of the heap.
func HugePagesOff() bool {
	return slices.Contains(strings.Split(os.Getenv("GODEBUG"), ","), "disablethp=1")
}

// ProcessorsSet reports whether the environment says how many processors Go code may use. Then a node
// does not change it.
func ProcessorsSet() bool { return os.Getenv("GOMAXPROCS") != "" }
