// Package keyring rotates the cluster's gossip keys without downtime.
//
// Every node runs a Service that changes its own keyring and saves it on disk. An origin's Rotator
// coordinates three steps: first all nodes add the new key, then all encrypt with it, and then, when
// told to finish, all remove the old ones. Each step starts when all nodes in the view have acknowledged
// the previous one.
//
// Until a rotation is finished, a node that was offline and has only the old key can still join, and the
// Rotator sends it the new key over mutual TLS. After that, an operator must copy the keyring file to
// it. Keys are only sent between these actors and never logged.
package keyring

import (
	"context"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxRemoved bounds the ids in a request. It is more than a keyring can hold.
const maxRemoved = 16

// Ring is a node's keyring; a *membership.Members is one.
type Ring interface {
	Keys() []membership.Key
	AddKey(membership.Key) error
	UseKey(id string) error
	RemoveKey(id string) error
}

// Service changes this node's keyring on behalf of a Rotator.
type Service struct {
	kit  kit.Kit
	ring Ring
	log  *zap.Logger
}

// NewService makes a Service, which answers while Run is running.
func NewService(k kit.Kit, ring Ring, log *zap.Logger) *Service {
	return &Service{kit: k, ring: ring, log: log.Named("keyring")}
}

// Run answers until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	pid, err := s.kit.Spawn(kit.Keyring, func() actor.Actor { return actor.ReceiveFunc(s.receive) })
	if err != nil {
		return fault.Wrap("actors/rotate/keyring.Run", err)
	}
	<-ctx.Done()
	s.kit.Stop(pid)
	return nil
}

// receive is called by the actor system, one message at a time. It writes a small file.
func (s *Service) receive(c actor.Context) {
	const op = "actors/rotate/keyring.receive"
	r, ok := ask.Receive(c)
	if !ok {
		return
	}
	if !r.From.Has(model.OriginRole) {
		r.Forbid(op)
		return
	}
	m, ok := r.Message.(*v1.KeyringRequest)
	if !ok {
		r.Refuse(op)
		return
	}
	if err := s.change(m); err != nil {
		s.log.Warn("keyring not changed", zap.String("peer", string(r.From.Name)), zap.Error(err))
		r.Fail(fault.Wrap(op, err))
		return
	}
	r.Answer(toWire(s.ring.Keys()))
}

// change carries out m. When it returns nil, the new keyring is on disk.
func (s *Service) change(m *v1.KeyringRequest) error {
	if len(m.GetRemove()) > maxRemoved {
		return fault.New("actors/rotate/keyring.change", fault.TooLarge, "%d keys to remove, limit %d", len(m.GetRemove()), maxRemoved)
	}
	if a := m.GetAdd(); a != nil {
		k, err := membership.KeyOf(a.GetSecret(), a.GetMadeUnixMillis())
		if err == nil && k.ID != a.GetId() {
			err = fault.New("actors/rotate/keyring.change", fault.Corrupt, "key has id %q, not %.20q", k.ID, a.GetId())
		}
		if err == nil {
			err = s.ring.AddKey(k)
		}
		if err != nil {
			return err
		}
		s.log.Info("gossip key added", zap.String("key", k.ID))
	}
	if id := m.GetUse(); id != "" {
		if err := s.ring.UseKey(id); err != nil {
			return err
		}
		s.log.Info("gossip key in use", zap.String("key", id))
	}
	for _, id := range m.GetRemove() {
		if err := s.ring.RemoveKey(id); err != nil {
			return err
		}
		s.log.Info("gossip key removed", zap.String("key", id))
	}
	return nil
}

func toWire(keys []membership.Key) *v1.KeyringReply {
	m := &v1.KeyringReply{}
	for _, k := range keys {
		m.Keys = append(m.Keys, &v1.GossipKey{Id: k.ID, MadeUnixMillis: k.Created})
	}
	return m
}
