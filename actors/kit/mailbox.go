package kit

import "github.com/asynkron/protoactor-go/actor"

// mailbox makes senders wait until its actor has been spawned. The library registers an actor's name before it sets up
// the mailbox, and a message in between would crash its sender, or overtake Started.
type mailbox struct {
	actor.Mailbox
	spawned chan struct{}
}

func newMailbox() actor.Mailbox {
	return &mailbox{Mailbox: actor.Unbounded()(), spawned: make(chan struct{})}
}

// Start is the last step of the library's spawn.
func (m *mailbox) Start() {
	m.Mailbox.Start()
	close(m.spawned)
}

func (m *mailbox) PostUserMessage(message any) {
	<-m.spawned
	m.Mailbox.PostUserMessage(message)
}

func (m *mailbox) PostSystemMessage(message any) {
	if _, isFromSpawn := message.(*actor.Started); !isFromSpawn {
		<-m.spawned
	}
	m.Mailbox.PostSystemMessage(message)
}
