package objects

import (
	"cmp"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// ecsHost is what AWS_CONTAINER_CREDENTIALS_RELATIVE_URI is relative to.
	ecsHost = "169.254.170.2"
	// maxAnswer bounds a response with credentials, which has a few kilobytes.
	maxAnswer = 1 << 20
)

// agentHosts are the link-local addresses of the ECS and EKS agents, which do not speak TLS.
var agentHosts = []string{ecsHost, "169.254.170.23", "fd00:ec2::23"}

var regionName = regexp.MustCompile(`^[a-z0-9-]+$`)

// source is an endpoint that issues temporary credentials: a security token service (STS), which exchanges a web identity
// token for them, or the agent of a container platform.
type source struct {
	url              *url.URL
	sts              bool
	token, tokenFile string // the file takes precedence
	role, session    string // for STS
}

// sourceFor returns the source that the variables name.
func sourceFor(at location, env map[string]string) (source, error) {
	switch {
	case env["AWS_WEB_IDENTITY_TOKEN_FILE"] != "":
		return webIdentity(at, env)
	case env["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"] != "", env["AWS_CONTAINER_CREDENTIALS_FULL_URI"] != "":
		return container(env)
	}
	return badSource("no credentials for bucket %q: name a file with them, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, "+
		"AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN, or AWS_CONTAINER_CREDENTIALS_FULL_URI", at.bucket)
}

func badSource(format string, args ...any) (source, error) {
	return source{}, fault.New("internal/storage/objects.Open", fault.Invalid, format, args...)
}

func webIdentity(at location, env map[string]string) (source, error) {
	s := source{sts: true, tokenFile: env["AWS_WEB_IDENTITY_TOKEN_FILE"], role: env["AWS_ROLE_ARN"], session: cmp.Or(env["AWS_ROLE_SESSION_NAME"], "streamgate")}
	endpoint := cmp.Or(env["AWS_ENDPOINT_URL_STS"], env["AWS_ENDPOINT_URL"])
	region := cmp.Or(env["AWS_REGION"], env["AWS_DEFAULT_REGION"], at.region)
	switch {
	case endpoint != "": // other providers can derive the role from the token
	case !strings.HasSuffix(strings.TrimSuffix(at.endpoint, ".cn"), ".amazonaws.com"):
		return badSource("AWS_WEB_IDENTITY_TOKEN_FILE is set, but %s is not Amazon S3: set AWS_ENDPOINT_URL_STS to the service that accepts the token", at.endpoint)
	case s.role == "":
		return badSource("AWS_WEB_IDENTITY_TOKEN_FILE is set without AWS_ROLE_ARN: name the role to assume")
	case region == "":
		endpoint = "https://sts.amazonaws.com"
	case !regionName.MatchString(region):
		return badSource("region %.40q: want a name such as eu-west-1 in AWS_REGION", region)
	case strings.HasPrefix(region, "cn-"):
		endpoint = "https://sts." + region + ".amazonaws.com.cn"
	default:
		endpoint = "https://sts." + region + ".amazonaws.com"
	}
	if s.url = parseEndpoint(endpoint); s.url == nil {
		return badSource("AWS_ENDPOINT_URL_STS: want https://HOST or http://HOST:PORT")
	}
	return s, nil
}

func container(env map[string]string) (source, error) {
	endpoint := env["AWS_CONTAINER_CREDENTIALS_FULL_URI"]
	if path := env["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"]; path != "" {
		if path[0] != '/' { // or it could change the host
			return badSource("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: want a path that begins with a slash")
		}
		endpoint = "http://" + ecsHost + path
	}
	u := parseEndpoint(endpoint)
	if u == nil {
		return badSource("AWS_CONTAINER_CREDENTIALS_FULL_URI: want https://HOST/PATH, or http:// for an agent on this machine")
	}
	host := u.Hostname()
	ip, _ := netip.ParseAddr(host) // the zero value for a name
	if u.Scheme == "http" && host != "localhost" && !ip.IsLoopback() && !slices.Contains(agentHosts, host) {
		return badSource("AWS_CONTAINER_CREDENTIALS_FULL_URI: credentials from %s would cross the network unencrypted: use https, or a loopback address", host)
	}
	return source{url: u, token: env["AWS_CONTAINER_AUTHORIZATION_TOKEN"], tokenFile: env["AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"]}, nil
}

// parseEndpoint returns nil for anything but an HTTP or HTTPS URL.
func parseEndpoint(text string) *url.URL {
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.User != nil || (u.Scheme != "http" && u.Scheme != "https") {
		return nil
	}
	return u
}

// String names the source without its path, which can be a secret.
func (s source) String() string {
	if s.sts {
		return "web identity at " + s.url.Host
	}
	return "the container endpoint " + s.url.Host
}

// issued has the credentials in a response: XML from STS, JSON from a container endpoint.
type issued struct {
	AccessKeyID     string    `xml:"AssumeRoleWithWebIdentityResult>Credentials>AccessKeyId" json:"AccessKeyId"`
	SecretAccessKey string    `xml:"AssumeRoleWithWebIdentityResult>Credentials>SecretAccessKey" json:"SecretAccessKey"`
	Token           string    `xml:"AssumeRoleWithWebIdentityResult>Credentials>SessionToken" json:"Token"`
	Expiration      time.Time `xml:"AssumeRoleWithWebIdentityResult>Credentials>Expiration" json:"Expiration"`
	Code            string    `xml:"Error>Code" json:"Code"`
	Message         string    `xml:"Error>Message" json:"Message"`
}

// fetch asks for credentials. It reads the token file each time, because platforms rotate it. No error contains a secret.
func (s source) fetch(ctx context.Context, client *http.Client) (credentials.Value, error) {
	fail := func(kind fault.Kind, format string, args ...any) (credentials.Value, error) {
		return credentials.Value{}, fault.New("", kind, "no credentials from %s: "+format, append([]any{s}, args...)...)
	}
	token := s.token
	if s.tokenFile != "" {
		raw, err := os.ReadFile(s.tokenFile)
		if err != nil {
			return fail(fault.Unauthorized, "%v: check that the token file is mounted and readable", err)
		}
		token = string(raw)
	}
	if token = strings.TrimSpace(token); strings.ContainsAny(token, "\r\n") {
		return fail(fault.Unauthorized, "the token has several lines, want one")
	}
	status, body, err := s.request(ctx, client, token)
	if err != nil {
		if failed, ok := errors.AsType[*url.Error](err); ok {
			err = failed.Err // without the path
		}
		return fail(fault.Unavailable, "%v: check the endpoint and the network path to it", err)
	}
	var got issued
	if s.sts {
		err = xml.Unmarshal(body, &got)
	} else {
		err = json.Unmarshal(body, &got)
	}
	says := strings.TrimSpace(got.Code + " " + got.Message)
	if token != "" {
		says = strings.ReplaceAll(says, token, "[token]")
	}
	says = cmp.Or(says, http.StatusText(status))
	switch {
	case status >= http.StatusInternalServerError, status == http.StatusTooManyRequests, got.Code == "IDPCommunicationError", got.Code == "Throttling":
		return fail(fault.Unavailable, "status %d (%.300s)", status, says)
	case status != http.StatusOK:
		return fail(fault.Unauthorized, "status %d (%.300s): check the endpoint, the token, the role and its trust policy", status, says)
	case err != nil || got.AccessKeyID == "" || got.SecretAccessKey == "":
		return fail(fault.Unauthorized, "the response has no valid access key: check the endpoint's address")
	}
	return credentials.Value{AccessKeyID: got.AccessKeyID, SecretAccessKey: got.SecretAccessKey, SessionToken: got.Token, Expiration: got.Expiration,
		SignerType: credentials.SignatureV4}, nil
}

func (s source) request(ctx context.Context, client *http.Client, token string) (status int, body []byte, err error) {
	method, form := http.MethodGet, url.Values{}
	if s.sts {
		method, form = http.MethodPost, url.Values{"Action": {"AssumeRoleWithWebIdentity"}, "Version": {credentials.STSVersion},
			"RoleSessionName": {s.session}, "WebIdentityToken": {token}}
	}
	if s.role != "" {
		form.Set("RoleArn", s.role)
	}
	req, err := http.NewRequestWithContext(ctx, method, s.url.String(), strings.NewReader(form.Encode()))
	if err != nil {
		return 0, nil, err
	}
	if s.sts {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	} else if token != "" {
		req.Header.Set("Authorization", token)
	}
	resp, err := client.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	body, err = io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	return resp.StatusCode, body, err
}
