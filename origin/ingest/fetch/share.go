package fetch

import (
	"net/url"
	"regexp"
	"strings"
)

// The links that people copy from Dropbox and Google Drive lead to a page about the file.

const driveDownloads = "drive.usercontent.google.com"

var (
	dropboxShare = regexp.MustCompile(`^/(s|sh|scl)/`)
	driveFile    = regexp.MustCompile(`/file/(?:u/\d+/)?d/([\w-]+)`)
)

func isDropbox(u *url.URL) bool {
	return strings.TrimPrefix(strings.ToLower(u.Host), "www.") == "dropbox.com"
}

func isDrive(u *url.URL) bool {
	host := strings.ToLower(u.Host)
	return host == "drive.google.com" || host == "docs.google.com" || host == driveDownloads
}

// downloadAddress returns the address of the file behind a share link, and any other address as it is.
func downloadAddress(u *url.URL) *url.URL {
	query := u.Query()
	switch {
	case isDropbox(u) && dropboxShare.MatchString(u.Path):
		query.Del("raw")
		query.Set("dl", "1") // rlkey stays, because it grants the access
		direct := *u
		direct.RawQuery = query.Encode()
		return &direct

	case isDrive(u):
		id := query.Get("id")
		if found := driveFile.FindStringSubmatch(u.Path); found != nil {
			id = found[1]
		}
		if id == "" {
			return u
		}

		// Without confirm, a file that is too large for Google's virus scan answers with a warning.
		direct := url.Values{"id": {id}, "export": {"download"}, "confirm": {"t"}}
		if query.Has("resourcekey") { // older files need it
			direct.Set("resourcekey", query.Get("resourcekey"))
		}
		return &url.URL{Scheme: "https", Host: driveDownloads, Path: "/download", RawQuery: direct.Encode()}
	}
	return u
}

// shareAdvice says what to do if a known service does not give a file. It is empty for other servers.
func shareAdvice(u *url.URL) string {
	switch {
	case isDropbox(u):
		return "copy the whole link of one file, not of a folder, and let anyone with the link download it without a password"
	case isDrive(u):
		return "share one file, not a folder, with \"Anyone with the link\", and allow downloads. " +
			"Google Drive also blocks a file for up to a day after many downloads"
	}
	return ""
}
