package cli

import (
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/net/geoip"
)

// regionNote warns about a region that looks like a typing mistake, or whose place is unknown. It is
// empty if there is nothing to say.
func regionNote(region, location string) string {
	if similar := geoip.Similar(region); len(similar) > 0 {
		return fmt.Sprintf("Warning: the region is called %q. Did you mean %s?\n", region, strings.Join(similar, " or "))
	}
	if _, known := geoip.Region(region); known || location != "" || region == "" || region == defaultRegion {
		return ""
	}
	return fmt.Sprintf("The location of the region %q is unknown. If the name is right, use --location LAT,LON on its machines, so that nearby viewers are sent there.\n", region)
}
