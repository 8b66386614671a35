package mail

// TakeRequests handles the requests of buyers that wait, as Run would.
func (o *Outbox) TakeRequests() (err error) {
	for err == nil && len(o.requests) > 0 {
		err = o.queueLinks(<-o.requests)
	}
	return err
}
