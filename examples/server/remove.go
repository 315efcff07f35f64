package main

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/membership"
)

// remove runs the command that removes a lost node from its cluster. NATS then copies its replicas to other nodes.
func remove(ctx context.Context, args []string) error {
	flags := newFlags("remove [flags] NAME", "Remove the stopped node NAME from its cluster, so that the other nodes take over its replicas.\n"+
		"Run it next to any running node, after the replacement has started.")
	data := flags.String("data", "data", "data `directory` of a running node")
	name, err := parsePath(flags, args)
	if err != nil {
		return err
	}
	if err := removeNode(ctx, *data, name); err != nil {
		return fmt.Errorf("remove %s: %w", name, err)
	}
	fmt.Println("Removed. /healthz shows when all streams have their replicas again.")
	return nil
}

// removeNode removes the node with that name or, if NATS has forgotten the name, that peer ID.
func removeNode(ctx context.Context, data, name string) error {
	nc, err := connect(data)
	if err != nil {
		return err
	}
	defer nc.Close()
	if nc.ConnectedClusterName() == "" {
		return fmt.Errorf("the server in %s is not a cluster node", data)
	}
	address, _ := url.Parse(nc.Opts.Servers[0]) // cannot fail: connect has parsed this URL
	system, err := nats.Connect(address.Host, nats.UserInfo("system", address.User.Username()), nats.NoReconnect(), nats.IgnoreDiscoveredServers())
	// Flush rules out a restart, which changes the node's token and would cause the same error.
	if errors.Is(err, nats.ErrAuthorization) && nc.Flush() == nil {
		return fmt.Errorf("upgrade the node in %s first: %w", data, err)
	} else if err != nil {
		return fmt.Errorf("connect to the node in %s: %w", data, err)
	}
	defer system.Close()
	members, err := membership.Members(ctx, system)
	if err != nil {
		return err
	}
	if lost := membership.Stopped(members, name); len(lost) > 0 {
		return membership.Remove(ctx, nc, system, members, lost[0].ID, 20*time.Second)
	}
	var names []string
	for _, m := range members {
		names = append(names, m.Name)
		if m.Name == name {
			return errors.New("that node is running; stop it first")
		}
	}
	slices.Sort(names)
	return fmt.Errorf("the cluster has no such node, only %s", strings.Join(names, ", "))
}
