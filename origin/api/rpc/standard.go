package rpc

import (
	"slices"

	"connectrpc.com/connect"
	"connectrpc.com/grpchealth"
	"connectrpc.com/grpcreflect"
	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/reflection/grpc_reflection_v1alpha"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/streamgate/streamgate/internal/fault"
)

// services returns the names of the API's services.
func (s *Server) services() []string {
	var names []string
	for _, c := range s.cfg.Calls {
		names = append(names, string(c.Method.Parent().FullName()))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// addReflection lets tools such as grpcurl ask for the schema. They only learn of the API, not of the
// messages between nodes.
func (s *Server) addReflection() error {
	files, types := &protoregistry.Files{}, &protoregistry.Types{}
	if err := types.RegisterExtension(annotations.E_Http); err != nil {
		return fault.Wrap("origin/api/rpc.addReflection", err)
	}
	public := []protoreflect.FileDescriptor{grpc_health_v1.File_grpc_health_v1_health_proto,
		grpc_reflection_v1.File_grpc_reflection_v1_reflection_proto, grpc_reflection_v1alpha.File_grpc_reflection_v1alpha_reflection_proto}
	for _, c := range s.cfg.Calls {
		public = append(public, c.Method.ParentFile())
	}
	for _, f := range public {
		if err := register(files, f); err != nil {
			return fault.Wrap("origin/api/rpc.addReflection", err)
		}
	}
	names := append(s.services(), grpchealth.HealthV1ServiceName, grpcreflect.ReflectV1ServiceName, grpcreflect.ReflectV1AlphaServiceName)
	r := grpcreflect.NewReflector(grpcreflect.NamerFunc(func() []string { return names }),
		grpcreflect.WithDescriptorResolver(files), grpcreflect.WithExtensionResolver(types))
	const method = "ServerReflectionInfo"
	path, h := grpcreflect.NewHandlerV1(r, connect.WithReadMaxBytes(maxMessage))
	s.calls[path+method] = h
	path, h = grpcreflect.NewHandlerV1Alpha(r, connect.WithReadMaxBytes(maxMessage))
	s.calls[path+method] = h
	return nil
}

// register adds a file and those that it imports.
func register(files *protoregistry.Files, f protoreflect.FileDescriptor) error {
	if _, err := files.FindFileByPath(f.Path()); err == nil {
		return nil
	}
	for i := range f.Imports().Len() {
		if err := register(files, f.Imports().Get(i).FileDescriptor); err != nil {
			return err
		}
	}
	return files.RegisterFile(f)
}
