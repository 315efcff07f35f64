package membership

import (
	"crypto/sha256"
	"fmt"
	"regexp"
)

// Raft is safe only if a member never forgets what it has acknowledged. So an empty directory that replaces a node joins
// as a new member, whose server name is the node's name with a suffix, and then removes its predecessor. Should
// that directory come back, it is not mistaken for its successor.
const suffixes = 1 << 16

var suffix = regexp.MustCompile(`~[0-9a-f]{4}$`)

func withSuffix(name string, n int) string { return fmt.Sprintf("%s~%04x", name, n) }

// NewServerName returns the server name under which the node joins a running cluster. It depends on the directory and
// not on the process, because the cluster may count a node that crashes before it has stored anything.
func (n Node) NewServerName() string {
	sum := sha256.Sum256([]byte(n.Nonce))
	return withSuffix(n.Name, int(sum[0])<<8|int(sum[1]))
}

// NodeName returns the name of the node that has a server name.
func NodeName(server string) string { return suffix.ReplaceAllString(server, "") }

// PeerID returns the ID under which NATS stores a server name.
func PeerID(server string) string {
	const digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	sum := sha256.Sum256([]byte(server))
	for i, b := range sum[:8] {
		sum[i] = digits[int(b)%len(digits)]
	}
	return string(sum[:8])
}

// hasName reports whether a member belongs to the named node. If NATS has forgotten its server name, that takes a search
// through all suffixes.
func (m Member) hasName(name string) bool {
	if m.Name != m.ID {
		return m.Name == name
	}
	for n := range suffixes {
		if PeerID(withSuffix(name, n)) == m.ID {
			return true
		}
	}
	return PeerID(name) == m.ID || name == m.ID
}
