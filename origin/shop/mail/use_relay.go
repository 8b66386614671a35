package mail

import "github.com/streamgate/streamgate/origin/shop/mail/relay"

// IsOn reports whether the outbox has a server. It is false for nil.
func (o *Outbox) IsOn() bool { return o != nil && o.relay() != nil }

func (o *Outbox) relay() *relay.Relay {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.cfg.Relay
}

// UseRelay switches to a server that has just accepted a test message, which ends any pause. With nil, waiting
// messages stay until there is a server again.
func (o *Outbox) UseRelay(server *relay.Relay, dailyLimit int) error {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.cfg.Relay = server
	o.cfg.DailyLimit = dailyLimit
	if server == nil {
		return nil
	}

	o.resume()
	o.sender.Wake()
	return o.store()
}
