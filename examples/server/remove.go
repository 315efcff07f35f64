package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/datadir"
)

// remove runs the command that removes a lost node from its cluster. NATS then copies its replicas to other nodes.
func remove(ctx context.Context, args []string) error {
	flags := newFlags("remove [flags] NAME", "Remove the lost node NAME from its cluster, so that the other nodes take over its replicas.\n"+
		"Run it next to any running node, after the replacement has started.")
	data := flags.String("data", "data", "data `directory` of a running node")
	name, err := parsePath(flags, args)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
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
	address, _ := url.Parse(nc.ConnectedUrl())
	system, err := nats.Connect(address.Host, nats.UserInfo("system", address.User.Username()))
	if err != nil {
		return fmt.Errorf("upgrade the node in %s first: %w", data, err)
	}
	defer system.Close()
	running, err := runningNodes(system)
	if err != nil {
		return err
	}
	ids := []string{datadir.PeerID(name), name}
	if running[ids[0]] != "" || running[ids[1]] != "" {
		return errors.New("that node is running; stop it first")
	}
	if err := checkReplaceable(ctx, nc, len(running)); err != nil {
		return err
	}
	for _, id := range ids {
		request, _ := json.Marshal(server.JSApiMetaServerRemoveRequest{Peer: id})
		msg, err := system.RequestWithContext(ctx, server.JSApiRemoveServer, request)
		if err != nil {
			return fmt.Errorf("a majority of the cluster must be running: %w", err)
		}
		var response server.JSApiMetaServerRemoveResponse
		if err := json.Unmarshal(msg.Data, &response); err != nil || response.Error == nil {
			return err
		}
		if !server.IsNatsErr(response.Error, server.JSClusterServerNotMemberErr) {
			return response.Error
		}
	}
	return fmt.Errorf("the cluster has no such node; the running ones are %s", strings.Join(slices.Sorted(maps.Values(running)), ", "))
}

// runningNodes returns the names of the nodes that respond, by peer ID.
func runningNodes(system *nats.Conn) (map[string]string, error) {
	responses, err := system.SubscribeSync(system.NewInbox())
	if err == nil {
		err = system.PublishRequest("$SYS.REQ.SERVER.PING.IDZ", responses.Subject, nil)
	}
	running := map[string]string{}
	for err == nil {
		var msg *nats.Msg
		var id server.ServerID
		if msg, err = responses.NextMsg(2 * time.Second); errors.Is(err, nats.ErrTimeout) {
			return running, nil
		} else if err == nil {
			err = json.Unmarshal(msg.Data, &id)
			running[datadir.PeerID(id.Name)] = id.Name
		}
	}
	return nil, err
}

// checkReplaceable checks that each stream has a leader to copy from, and enough running nodes to copy to. NATS would
// replace a stream's last replica with an empty one.
func checkReplaceable(ctx context.Context, nc *nats.Conn, running int) error {
	js, _ := jetstream.New(nc) // fails only for invalid options
	names := js.StreamNames(ctx)
	for name := range names.Name() {
		s, err := js.Stream(ctx, name)
		if err != nil || s.CachedInfo().Cluster == nil || s.CachedInfo().Cluster.Leader == "" {
			return fmt.Errorf("stream %s has no leader, and the missing node may have its only complete replica: start that node, or restore a backup", name)
		}
		if replicas := s.CachedInfo().Config.Replicas; running < replicas {
			return fmt.Errorf("%d running nodes cannot hold %d replicas: start the replacement first", running, replicas)
		}
	}
	if names.Err() != nil {
		return fmt.Errorf("a majority of the cluster must be running: %w", names.Err())
	}
	return nil
}
