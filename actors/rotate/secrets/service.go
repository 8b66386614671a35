package secrets

import (
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Service changes a node's secrets on behalf of a Replacer.
type Service struct {
	store *secret.Store
	login time.Duration
	log   *zap.Logger
}

// NewService makes a Service. On an edge, login is the longest time from a login to the end of its last
// session.
func NewService(b *secret.Store, login time.Duration, log *zap.Logger) *Service {
	return &Service{store: b, login: login, log: log.Named("secrets")}
}

// Answer answers another node's request, if it is about the cluster's secrets. The actor of
// actors/admin/operate receives these requests.
func (s *Service) Answer(r *ask.Request) bool {
	const op = "actors/rotate/secrets.Answer"
	m, ok := r.Message.(*v1.SecretsRequest)
	if !ok {
		return false
	}
	if !r.From.Has(model.OriginRole) {
		r.Forbid(op)
		return true
	}
	told, err := fromWire(m.GetSecrets(), true)
	if err == nil {
		err = s.learn(told, r.From.Name)
	}
	if err != nil {
		s.log.Warn("cluster secrets not accepted", zap.String("peer", string(r.From.Name)), zap.Error(err))
		r.Fail(fault.Wrap(op, err))
		return true
	}
	r.Answer(s.reply())
	return true
}

// Merge takes the content of an origin's file, which may be older than the node's own. Secrets made by
// hand have no order: keep says that this node keeps its own then, as origins do.
func (s *Service) Merge(file string, keep bool) error {
	const op = "actors/rotate/secrets.Merge"
	told, err := secret.Parse([]byte(file))
	if err != nil {
		return fault.Wrap(op, err)
	}
	if !told[0].Made.IsZero() || !s.store.Secrets()[0].Made.IsZero() {
		return fault.Wrap(op, s.learn(told, ""))
	}
	if keep {
		return nil
	}
	return fault.Wrap(op, s.store.Change(func([]secret.Secret) []secret.Secret { return told }))
}

func (s *Service) learn(told []secret.Secret, from model.NodeName) error {
	if len(told) == 0 {
		return nil
	}
	was := s.store.Secrets()[0].ID
	if err := s.store.Change(func(own []secret.Secret) []secret.Secret { return merge(own, told) }); err != nil {
		return err
	}
	if now := s.store.Secrets(); now[0].ID != was {
		s.log.Info("cluster secret replaced", zap.String("key", now[0].ID), zap.Int("accepted", len(now)), zap.String("peer", string(from)), zap.NamedError("unsaved", s.store.Unsaved()))
	}
	return nil
}

// reply is read after the secrets changed, so its time is later than anything signed with an old one.
func (s *Service) reply() *v1.SecretsReply {
	out := &v1.SecretsReply{Secrets: toWire(s.store.Secrets(), false), NowUnixMillis: time.Now().UnixMilli() + 1, LoginNanos: int64(s.login)}
	if err := s.store.Unsaved(); err != nil {
		out.Unsaved = fault.Detail(err)
	}
	return out
}

func toWire(all []secret.Secret, values bool) []*v1.ClusterSecret {
	var out []*v1.ClusterSecret
	for _, s := range all {
		m := &v1.ClusterSecret{Id: s.ID, MadeUnixMillis: millis(s.Made), RetiredUnixMillis: millis(s.Retired), UntilUnixMillis: millis(s.Until), LoginNanos: int64(s.Login)}
		if values {
			m.Value = s.Value()
		}
		out = append(out, m)
	}
	return out
}

// fromWire reads secrets with their values, or only their ids and dates.
func fromWire(all []*v1.ClusterSecret, values bool) ([]secret.Secret, error) {
	const op = "actors/rotate/secrets.fromWire"
	if len(all) > secret.Max {
		return nil, fault.New(op, fault.TooLarge, "%d secrets, limit %d", len(all), secret.Max)
	}
	var out []secret.Secret
	for _, m := range all {
		s := secret.Secret{ID: m.GetId()}
		if values {
			var err error
			if s, err = secret.Of(m.GetValue()); err != nil {
				return nil, fault.Wrap(op, err)
			}
			if s.ID != m.GetId() {
				return nil, fault.New(op, fault.Corrupt, "secret has id %s, not %.20q", s.ID, m.GetId())
			}
		}
		s.Made, s.Retired, s.Until, s.Login = at(m.GetMadeUnixMillis()), at(m.GetRetiredUnixMillis()), at(m.GetUntilUnixMillis()), time.Duration(max(m.GetLoginNanos(), 0))
		out = append(out, s)
	}
	return out, nil
}

func millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

func at(ms int64) time.Time {
	if ms <= 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms).UTC()
}
