package s3test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

func (s *Server) client(t testing.TB) *minio.Client {
	t.Helper()
	c, err := minio.New(strings.TrimPrefix(s.URL, "http://"), &minio.Options{Creds: credentials.NewStaticV4(accessKey, secretKey, ""), Region: "us-east-1"})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// VersionedBucket is Bucket with versions. With lock, it also has Object Lock, which retains each version for a day.
func (s *Server) VersionedBucket(t testing.TB, lock bool) string {
	t.Helper()
	s.buckets++
	name, c := fmt.Sprintf("bucket-%d", s.buckets), s.client(t)
	if err := c.MakeBucket(t.Context(), name, minio.MakeBucketOptions{ObjectLocking: lock}); err != nil {
		t.Fatal(err)
	}
	err := c.EnableVersioning(t.Context(), name)
	if err == nil && lock {
		err = c.SetObjectLockConfig(t.Context(), name, new(minio.Compliance), new(uint(1)), new(minio.Days))
	}
	if err != nil {
		t.Fatal(err)
	}
	return "s3://" + name + "/prefix?endpoint=" + s.URL
}

// Versions returns a name for each version and delete marker in the bucket at an address.
func (s *Server) Versions(t testing.TB, address string) (names []string) {
	t.Helper()
	name, _, _ := strings.Cut(strings.TrimPrefix(address, "s3://"), "/")
	for v := range s.client(t).ListObjectsIter(t.Context(), name, minio.ListObjectsOptions{Recursive: true, WithVersions: true}) {
		if v.Err != nil {
			t.Fatal(v.Err)
		}
		names = append(names, v.Key)
	}
	return names
}
