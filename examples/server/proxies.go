package main

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
)

// proxies are the reverse proxies whose X-Forwarded-For header is trusted. It implements flag.Value.
type proxies []netip.Prefix

func (p *proxies) String() string {
	var texts []string
	for _, prefix := range *p {
		texts = append(texts, prefix.String())
	}
	return strings.Join(texts, ",")
}

func (p *proxies) Set(list string) error {
	for text := range strings.FieldsSeq(strings.ReplaceAll(list, ",", " ")) {
		prefix, err := netip.ParsePrefix(text)
		if addr, ok := parseAddr(text); ok {
			prefix, err = addr.Prefix(addr.BitLen())
		}
		if err != nil {
			return fmt.Errorf("%q is not an IP address or a range such as 10.88.0.0/16", text)
		}
		*p = append(*p, prefix)
	}
	return nil
}

func (p proxies) contain(addr netip.Addr) bool {
	return slices.ContainsFunc(p, func(prefix netip.Prefix) bool { return prefix.Contains(addr) })
}

// parseAddr parses an IP address, with or without a port.
func parseAddr(text string) (netip.Addr, bool) {
	addr, err := netip.ParseAddr(text)
	if withPort, portErr := netip.ParseAddrPort(text); portErr == nil {
		addr, err = withPort.Addr(), nil
	}
	return addr.Unmap().WithZone(""), err == nil
}

// forward gives next the address of the client behind the proxies. Each proxy appends the address that it saw, so the
// client is the last one that is not a proxy; it could have written anything before that.
func (p proxies) forward(next http.Handler, log *slog.Logger) http.Handler {
	var warned sync.Once
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		hops := r.Header.Values("X-Forwarded-For")
		if from, ok := parseAddr(r.RemoteAddr); ok && len(hops) > 0 {
			if from.IsPrivate() && !p.contain(from) {
				warned.Do(func() {
					log.Warn("all clients of this proxy share one rate limit; add it to -proxies", "proxy", from)
				})
			}
			for _, hop := range slices.Backward(strings.Split(strings.Join(hops, ","), ",")) {
				client, ok := parseAddr(strings.TrimSpace(hop))
				if !ok || !p.contain(from) {
					break
				}
				from, r = client, r.WithContext(r.Context()) // a copy, because a handler must not change its request
				r.RemoteAddr = netip.AddrPortFrom(client, 0).String()
			}
		}
		next.ServeHTTP(w, r)
	})
}
