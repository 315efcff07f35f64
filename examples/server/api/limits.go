package api

import (
	"net/http"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/cardverse/rules/examples/server/table"
)

// limits enforces the request rate per address and per token, and the number of open streams.
type limits struct {
	mutex    sync.Mutex
	limiters map[string]*rate.Limiter
	total    int            // the number of open streams
	streams  map[string]int // open streams by client address
}

const (
	requestsPerSecond    = 50
	burst                = 200
	openCost             = 20 // in requests; a new table costs the log and the bots far more than other requests do
	maxLimiters          = 100_000
	maxStreams           = 10_000
	maxStreamsPerAddress = 500 // a whole school may share an address
)

func newLimits() *limits {
	return &limits{limiters: map[string]*rate.Limiter{}, streams: map[string]int{}}
}

// allow reports whether a client may make a request that costs n.
func (l *limits) allow(client string, n int) bool {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	limiter := l.limiters[client]
	if limiter == nil {
		if len(l.limiters) >= maxLimiters {
			clear(l.limiters) // granting everyone a new burst is better than locking out new clients
		}
		limiter = rate.NewLimiter(requestsPerSecond, burst)
		l.limiters[client] = limiter
	}
	return limiter.AllowN(time.Now(), n)
}

// acquireStream reports whether an address may open a stream. If so, the caller must call release when it ends.
func (l *limits) acquireStream(client string) (release func(), ok bool) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.total >= maxStreams || client != "" && l.streams[client] >= maxStreamsPerAddress {
		return nil, false
	}
	l.total++
	streams.Inc()
	l.streams[client]++
	return func() {
		l.mutex.Lock()
		defer l.mutex.Unlock()
		l.total--
		streams.Dec()
		l.streams[client]--
		if l.streams[client] == 0 {
			delete(l.streams, client)
		}
	}, true
}

// address returns the client's IPv4 address or IPv6 /64 network. It returns "" for loopback, where a reverse proxy is
// expected to enforce its own limits.
func address(r *http.Request) string {
	from, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	a := from.Addr().Unmap().WithZone("")
	if a.IsLoopback() {
		return ""
	}
	if a.Is6() {
		network, _ := a.Prefix(64)
		return network.String()
	}
	return a.String()
}

func (l *limits) limit(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n := 1
		if r.Method == http.MethodPost && r.URL.Path == "/api/tables" {
			n = openCost
		}
		from, bearer := address(r), token(r)
		if from != "" && !l.allow(from, n) || bearer != "" && !l.allow("token "+table.Key(bearer), 1) {
			writeError(w, errRateLimit)
			return
		}
		next.ServeHTTP(w, r)
	})
}
