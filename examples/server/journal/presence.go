package journal

import "github.com/nats-io/nats.go"

// presence is the subject for broadcasts. No stream stores it.
const presence = "presence"

// Tell broadcasts a message to all servers, with at-most-once delivery.
func (j *Journal) Tell(message []byte) error {
	if !j.js.Conn().IsConnected() {
		return ErrAway
	}
	return j.js.Conn().Publish(presence, message)
}

// Hear subscribes to broadcasts. It calls f for each later one, including this server's own.
func (j *Journal) Hear(f func(message []byte)) (stop func() error, err error) {
	sub, err := j.js.Conn().Subscribe(presence, func(msg *nats.Msg) { f(msg.Data) })
	if err != nil {
		return nil, err
	}
	return sub.Unsubscribe, nil
}
