package origin

import (
	"context"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// watchLifecycle warns in the log while the lifecycle rules of a bucket keep deleted objects or delete live ones.
func (r *role) watchLifecycle(of string, at conf.Content) {
	r.parts.AddService("lifecycle rules of "+of, func(ctx context.Context) error {
		objects.WatchLifecycle(ctx, objects.Config{URL: at.URL, CredentialsFile: at.CredentialsFile, CAFile: at.CAFile, Env: conf.AWSVariables(), Log: r.Log,
			Backups: of == "backups"})
		return nil
	})
}
