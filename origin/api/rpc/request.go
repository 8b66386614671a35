package rpc

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/origin/api/schema"
)

// passedOn lists the headers that the route gets. It gets no cookie.
var passedOn = []string{"Authorization", "Idempotency-Key", "If-Match", "User-Agent", "Traceparent", "Tracestate", "Baggage", "Origin", "Sec-Fetch-Site"}

// request makes the REST request of a call.
func request(ctx context.Context, c schema.Call, m *dynamicpb.Message) (*http.Request, error) {
	query := takeMasks(m)
	file := takeFile(c, m)
	object, err := schema.Object(m)
	if err != nil {
		return nil, connect.NewError(connect.CodeInvalidArgument, errors.New(fault.Shorten(err.Error())))
	}
	path := c.Path
	for _, name := range c.Names() {
		value, _ := object[name].(string)
		if value == "" {
			return nil, invalidField(name, "missing")
		}
		delete(object, name)
		path = strings.Replace(path, "{"+name+"}", client.Path("%s", value), 1)
	}
	body := content{media: "application/json"}
	switch given, has := object[c.Body]; {
	case file != nil:
		body = *file
	case c.Body == "*":
		body.raw, err = json.Marshal(object)
		object = nil
	case has: // without it, the route says what is missing
		body.raw, err = json.Marshal(given)
		delete(object, c.Body)
	}
	if err != nil {
		return nil, connect.NewError(connect.CodeInternal, err)
	}
	for name, v := range object {
		values, isList := v.([]any)
		if !isList {
			values = []any{v}
		}
		for _, v := range values {
			query.Add(name, fmt.Sprint(v))
		}
	}
	return inProcess(ctx, c.Verb, path, query, body)
}

// content is the body of a request.
type content struct {
	media string
	raw   []byte
}

// takeFile takes the file out of a message whose body is one (google.api.HttpBody). It returns nil for
// all others.
func takeFile(c schema.Call, m *dynamicpb.Message) *content {
	f := m.Descriptor().Fields().ByName(protoreflect.Name(c.Body))
	if f == nil || !isFile(f.Message()) || !m.Has(f) {
		return nil
	}
	file := m.Get(f).Message()
	fields := file.Descriptor().Fields()
	out := &content{file.Get(fields.ByName("content_type")).String(), file.Get(fields.ByName("data")).Bytes()}
	m.Clear(f)
	return out
}

func isFile(m protoreflect.MessageDescriptor) bool {
	return m != nil && m.FullName() == "google.api.HttpBody"
}

// takeMasks moves the field masks of a message into a query.
func takeMasks(m *dynamicpb.Message) url.Values {
	query := url.Values{}
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		if !httprule.IsMask(f) || !m.Has(f) {
			continue
		}
		mask := m.Get(f).Message()
		paths := mask.Get(mask.Descriptor().Fields().ByName("paths")).List()
		var names []string
		for j := range paths.Len() {
			names = append(names, paths.Get(j).String())
		}
		if len(names) > 0 {
			query.Set(string(f.Name()), strings.Join(names, ","))
		}
		m.Clear(f)
	}
	return query
}

// inProcess makes a request that is never sent. It has the address, the host and the context of the
// call, and so its deadline.
func inProcess(ctx context.Context, verb, path string, query url.Values, body content) (*http.Request, error) {
	from, ok := ctx.Value(outerKey{}).(outer)
	if !ok {
		return nil, connect.NewError(connect.CodeInternal, errors.New("the call has no request message"))
	}
	plain, err := url.PathUnescape(path)
	if err != nil {
		return nil, connect.NewError(connect.CodeInternal, err)
	}
	r := from.r.Clone(ctx)
	r.Method, r.URL, r.RequestURI = verb, &url.URL{Path: plain, RawPath: path, RawQuery: query.Encode()}, ""
	r.Header = http.Header{}
	for _, name := range passedOn {
		if v := from.r.Header.Values(name); len(v) > 0 {
			r.Header[http.CanonicalHeaderKey(name)] = v
		}
	}
	r.Body, r.ContentLength, r.TransferEncoding, r.Trailer = http.NoBody, 0, nil, nil
	if len(body.raw) > 0 {
		r.Header.Set("Content-Type", body.media)
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body.raw)), int64(len(body.raw))
	}
	return r, nil
}

// IsCall reports whether a request was made from an RPC, whose answer must be the message of its schema.
func IsCall(r *http.Request) bool { return r.Context().Value(outerKey{}) != nil }

// message turns an answer into a message.
func message(c schema.Call, media string, raw []byte) (*dynamicpb.Message, error) {
	m := dynamicpb.NewMessage(c.Method.Output())
	switch fields := m.Descriptor().Fields(); {
	case isFile(m.Descriptor()):
		m.Set(fields.ByName("content_type"), protoreflect.ValueOfString(media))
		m.Set(fields.ByName("data"), protoreflect.ValueOfBytes(raw))
		return m, nil
	case len(raw) == 0:
		return m, nil
	case c.Answer != "":
		raw = fmt.Appendf(nil, `{%q:%s}`, c.Answer, raw)
	}
	return m, reading.Unmarshal(raw, m)
}
