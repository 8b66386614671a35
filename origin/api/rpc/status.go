package rpc

import (
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/api/schema"
)

// domain is the domain of all reasons (google.rpc.ErrorInfo).
const domain = "streamgate.dev"

// codes has the gRPC code of each kind of error.
var codes = map[fault.Kind]connect.Code{
	fault.Internal: connect.CodeInternal, fault.Invalid: connect.CodeInvalidArgument, fault.Unauthorized: connect.CodeUnauthenticated,
	fault.Forbidden: connect.CodePermissionDenied, fault.NotFound: connect.CodeNotFound, fault.Conflict: connect.CodeFailedPrecondition,
	fault.TooLarge: connect.CodeResourceExhausted, fault.Unsupported: connect.CodeInvalidArgument, fault.TooMany: connect.CodeResourceExhausted,
	fault.Stale: connect.CodeUnavailable, fault.Unavailable: connect.CodeUnavailable, fault.Revoked: connect.CodePermissionDenied,
	fault.Expired: connect.CodeUnauthenticated, fault.Corrupt: connect.CodeDataLoss, fault.SeatsTaken: connect.CodePermissionDenied,
	fault.Upcoming: connect.CodeFailedPrecondition, fault.Changed: connect.CodeAborted,
}

// statusOf turns problem+json into the error of a call.
func statusOf(c schema.Call, a *answer) error {
	var p fault.Problem
	if err := json.Unmarshal(a.body.Bytes(), &p); err != nil || p.Status == 0 {
		p = fault.Problem{Status: a.status, Title: http.StatusText(a.status)}
	}
	if len(p.Satisfy) > maxSatisfy {
		p.Satisfy = strings.ToValidUTF8(p.Satisfy[:maxSatisfy], "") + "…"
	}
	text := p.Detail
	if text == "" {
		text = p.Title
	}
	out := connect.NewError(codes[fault.KindOf(p.Fault("origin/api/rpc.statusOf"))], errors.New(text))
	copyHeaders(out.Meta(), a.header)
	info := &errdetails.ErrorInfo{Reason: reason(p.Type), Domain: domain, Metadata: map[string]string{"type": p.Type}}
	for name, v := range map[string]string{"rule": p.Rule, "satisfy": p.Satisfy} {
		if v != "" {
			info.Metadata[name] = v
		}
	}
	add(out, info)
	if p.Field != "" {
		add(out, violation(fieldPath(c, p.Field), text))
	}
	if p.Request != "" {
		add(out, &errdetails.RequestInfo{RequestId: p.Request})
	}
	if seconds, err := strconv.Atoi(a.header.Get("Retry-After")); err == nil {
		add(out, &errdetails.RetryInfo{RetryDelay: durationpb.New(time.Duration(seconds) * time.Second)})
	}
	room := maxDetails
	for _, d := range out.Details() {
		room -= len(d.Bytes())
	}
	if whole := refusal(c, a.body.Bytes(), p.Satisfy, room); whole != nil {
		add(out, whole)
	}
	return out
}

const (
	// maxDetails bounds the details of a refusal. A status is a header, and some clients accept only 8 KiB of
	// them, in base64.
	maxDetails = 5 << 10
	// maxSatisfy bounds the words for what would satisfy a gate, which a refusal has twice.
	maxSatisfy = 1 << 10
)

// refusal returns the Problem of the schema if a viewer was refused: the wallet, the rules, the link to a pass
// and the receipt have no place in the other details. It leaves out rules for which there is no room.
func refusal(c schema.Call, body []byte, satisfy string, room int) proto.Message {
	kind, err := protoregistry.GlobalTypes.FindMessageByName(c.Method.ParentFile().Package().Append("Problem"))
	if err != nil {
		return nil
	}
	m := kind.New()
	fields := m.Descriptor().Fields()
	rules, omitted := fields.ByName("rules"), fields.ByName("rules_omitted")
	if err := reading.Unmarshal(body, m.Interface()); err != nil || !m.Has(rules) && !m.Has(fields.ByName("link")) && !m.Has(fields.ByName("receipt")) {
		return nil
	}
	if f := fields.ByName("satisfy"); m.Has(f) {
		m.Set(f, protoreflect.ValueOfString(satisfy))
	}
	for proto.Size(m.Interface()) > room && m.Has(rules) {
		list := m.Mutable(rules).List()
		list.Truncate(list.Len() - 1)
		m.Set(omitted, protoreflect.ValueOfInt32(int32(m.Get(omitted).Int())+1))
	}
	return m.Interface()
}

func add(to *connect.Error, detail proto.Message) {
	if d, err := connect.NewErrorDetail(detail); err == nil { // fails only for a message that does not marshal
		to.AddDetail(d)
	}
}

// reason returns the name of a problem type as Google writes reasons: "chain-stale" is CHAIN_STALE.
func reason(problem string) string {
	name := problem[strings.LastIndexByte(problem, '/')+1:]
	return strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
}

func violation(field, text string) *errdetails.BadRequest {
	return &errdetails.BadRequest{FieldViolations: []*errdetails.BadRequest_FieldViolation{{Field: field, Description: text}}}
}

// invalidField is the error for a message without a field that the route needs.
func invalidField(name, text string) error {
	out := connect.NewError(connect.CodeInvalidArgument, errors.New(name+": "+text))
	add(out, &errdetails.ErrorInfo{Reason: reason(fault.Invalid.String()), Domain: domain, Metadata: map[string]string{"type": fault.ProblemBase + fault.Invalid.String()}})
	add(out, violation(name, text))
	return out
}

// fieldPath turns the JSON pointer of a problem into the path of a field in the message: /any/0/min is
// any[0].min.
func fieldPath(c schema.Call, pointer string) string {
	rest, is := strings.CutPrefix(pointer, "/")
	if !is {
		return pointer // the name of a parameter
	}
	var path strings.Builder
	if c.Body != "*" {
		path.WriteString(c.Body)
	}
	for part := range strings.SplitSeq(rest, "/") {
		part = strings.NewReplacer("~1", "/", "~0", "~").Replace(part)
		if _, err := strconv.Atoi(part); err == nil {
			path.WriteString("[" + part + "]")
			continue
		}
		if path.Len() > 0 {
			path.WriteByte('.')
		}
		path.WriteString(part)
	}
	return path.String()
}
