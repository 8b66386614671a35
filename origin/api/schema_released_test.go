package api_test

import (
	"compress/gzip"
	"io"
	"os"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/streamgate/streamgate/origin/api/schema"
)

// proto/check.sh compares the messages with those of the last release. It does not know of routes.
func TestRoutesOfTheLastReleaseHaveNotChanged(t *testing.T) {
	now := apiCalls(t)
	released := releasedCalls(t)
	if len(released) < 100 {
		t.Fatalf("the last release has %d calls", len(released))
	}
	for _, c := range released {
		name := string(c.Method.Parent().Name()) + "." + string(c.Method.Name())
		isRetired := name == "ClusterService.FinishUpgrade" // see Required actions in the changelog
		if now[name].Rule != c.Rule && !isRetired {
			t.Errorf("%s was %+v in the last release and is %+v. Programs use it: bring it back, and add another rpc", name, c.Rule, now[name].Rule)
		}
	}
}

func releasedCalls(t *testing.T) []schema.Call {
	t.Helper()
	file, err := os.Open("../../proto/released.binpb.gz")
	must(t, err)
	defer file.Close()
	unpacked, err := gzip.NewReader(file)
	must(t, err)
	raw, err := io.ReadAll(unpacked)
	must(t, err)
	var set descriptorpb.FileDescriptorSet
	must(t, proto.Unmarshal(raw, &set))
	registry, err := protodesc.NewFiles(&set)
	must(t, err)
	var files []protoreflect.FileDescriptor
	registry.RangeFilesByPackage("streamgate.api.v1", func(f protoreflect.FileDescriptor) bool {
		files = append(files, f)
		return true
	})
	calls, err := schema.Calls(files...)
	must(t, err)
	return calls
}
