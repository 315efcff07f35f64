package journal

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/permanent"
)

// Releases of NATS that matter for an external log.
const (
	// minimumNATS is the first release to check every conditional write. Before 2.11, NATS lacks the header that Confirm needs.
	// Up to 2.11.6 it skips the check whenever that header precedes the expected sequence, and their order is random.
	minimumNATS = "2.11.7"
	// archiveNATS is the first release to read the backups of the embedded log, and to keep its data under a lower size limit.
	archiveNATS = "2.15.0"
)

// checkServers refuses an external cluster if a server is too old. It asks those that the client was given or has
// discovered, and ignores any that do not respond.
func checkServers(ctx context.Context, nc *nats.Conn) error {
	if version := nc.ConnectedServerVersion(); older(version, minimumNATS) {
		return errOldNATS(version, nc.ConnectedAddr())
	}
	if nc.Opts.InProcessServer != nil || nc.ConnectedClusterName() == "" {
		return nil
	}
	urls := nc.Servers()
	errs := make([]error, len(urls))
	var wait sync.WaitGroup
	for i, url := range urls {
		wait.Go(func() {
			if version, addr := askVersion(ctx, nc, url); older(version, minimumNATS) {
				errs[i] = errOldNATS(version, addr)
			}
		})
	}
	wait.Wait()
	return cmp.Or(errs...)
}

// askVersion reads the greeting that NATS sends before authentication and, by default, before TLS.
func askVersion(ctx context.Context, nc *nats.Conn, url string) (version, addr string) {
	const timeout = 750 * time.Millisecond // a server that hangs must leave Open time for its other work
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	scheme, host, _ := strings.Cut(url, "://")
	if strings.HasPrefix(scheme, "ws") || nc.Opts.TLSHandshakeFirst || nc.Opts.CustomDialer != nil {
		return "", ""
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", host)
	if err != nil {
		return "", ""
	}
	context.AfterFunc(ctx, func() { conn.Close() })
	line, _ := bufio.NewReader(io.LimitReader(conn, 64<<10)).ReadString('\n')
	var info struct{ Version string }
	_ = json.Unmarshal([]byte(strings.TrimPrefix(line, "INFO ")), &info)
	return info.Version, conn.RemoteAddr().String()
}

// checkLeaders refuses a log with a stream whose leader is too old. That covers servers which the client cannot reach.
func (j *Journal) checkLeaders(ctx context.Context) error {
	for _, name := range streams() {
		if info, _ := j.stream(ctx, name); info != nil && info.Cluster != nil && info.Cluster.Leader != "" {
			version := info.Config.Metadata[server.JSServerVersionMetadataKey]
			if version == "" || older(version, minimumNATS) {
				return errOldNATS(cmp.Or(version, "before 2.11"), info.Cluster.Leader)
			}
		}
	}
	return nil
}

func errOldNATS(version, server string) error {
	return permanent.Errorf("NATS %s on %s does not check all conditional writes: upgrade every server to NATS %s or newer", version, server, minimumNATS)
}

// older reports whether version a precedes b. It reports false if either cannot be parsed.
func older(a, b string) bool {
	parse := func(version string) []int {
		v := make([]int, 3)
		if _, err := fmt.Sscanf(version, "%d.%d.%d", &v[0], &v[1], &v[2]); err != nil {
			return nil
		}
		return v
	}
	return parse(a) != nil && slices.Compare(parse(a), parse(b)) < 0
}
