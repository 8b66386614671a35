package conf

import (
	"net/url"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/service"
)

// Paths returns the files and folders that the settings of the node's roles name.
func (c Config) Paths() (out []service.Path) {
	for _, f := range fields() {
		use, isPath := f.pathUse()
		if !isPath || !c.uses(f.path) {
			continue
		}

		value := reflect.ValueOf(c).FieldByIndex(f.index)
		names, isList := value.Interface().([]string)
		if !isList {
			names = []string{value.String()}
		}
		for _, name := range names {
			if f.name == "url" {
				name = folderOf(name)
			}
			if name != "" {
				out = append(out, service.Path{Setting: f.path, Name: name, Use: use})
			}
		}
	}
	return out
}

func (f field) pathUse() (use service.Use, isPath bool) {
	switch f.path {
	case "node.data_dir":
		return service.DataFolder, true
	case "origin.content.url", "backup.url":
		return service.WrittenFolder, true
	case "trace.file":
		return service.WrittenFile, true
	}
	return service.ReadFile, strings.HasSuffix(f.name, "_file") || strings.HasSuffix(f.name, "_files") || strings.HasSuffix(f.parent, ".tls.")
}

// uses reports whether a setting applies to the node's roles. Nodes with different roles can share a file.
func (c Config) uses(setting string) bool {
	switch section, _, _ := strings.Cut(setting, "."); section {
	case "origin", "backup":
		return c.Has(model.OriginRole)
	case "edge":
		return c.Has(model.EdgeRole)
	case "dns":
		return c.Has(model.DNSRole)
	case "site", "acme":
		return c.Has(model.OriginRole) || c.Has(model.EdgeRole)
	}
	return setting != "cluster.ca_key_file" || c.Has(model.OriginRole)
}

// folderOf returns the folder at a location, empty for a bucket.
func folderOf(location string) string {
	if filepath.IsAbs(location) {
		return location
	}
	if u, err := url.Parse(location); err == nil && u.Scheme == "file" {
		return u.Path
	}
	return ""
}
