package main

import (
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/nats-io/nats.go"
)

// connectExternal connects to the comma-separated URLs of -nats. Its errors contain no part of a password or token.
func connectExternal(urls string, options ...nats.Option) (*nats.Conn, error) {
	const remedy = "write each URL as nats://[user:password@]host:port, and percent-encode punctuation and spaces in credentials"
	ambiguous := false
	for i, text := range strings.Split(urls, ",") {
		text = strings.TrimSpace(text)
		if !strings.HasPrefix(text, "nats://") && !strings.HasPrefix(text, "tls://") {
			// This may be the rest of a password with a comma, whose beginning NATS then takes for a host.
			ambiguous = ambiguous || i > 0 && strings.Contains(text, "@")
		}
		if !strings.Contains(text, "://") {
			text = "nats://" + text
		}
		// The parser's error would quote the URL. An @ after the host means that a /, ? or # ended the credentials early.
		if u, err := url.Parse(text); err != nil || u.Opaque != "" || strings.Contains(u.EscapedPath()+u.RawQuery+u.EscapedFragment(), "@") {
			return nil, fmt.Errorf("-nats: URL %d is invalid: %s", i+1, remedy)
		}
	}
	nc, err := nats.Connect(urls, options...)
	switch {
	case err == nil:
		return nc, nil
	case ambiguous && err != nats.ErrNoServers && !errors.Is(err, nats.ErrAuthorization): // other errors may name the host
		return nil, errors.New("-nats: cannot connect, and the cause may quote a password: " + remedy)
	}
	return nil, fmt.Errorf("-nats: %w", err)
}
