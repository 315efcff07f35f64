package main

import (
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/natstest"
)

// secretPart matches any part of the secrets in these tests.
const secretPart = `(?i)zq|987`

// failingDialer opens no connection. Like a real dialer, it names the address in its error.
type failingDialer struct{}

func (failingDialer) Dial(_, addr string) (net.Conn, error) { return nil, fmt.Errorf("dial %s", addr) }

// Errors reveal no part of a password or token that contains any two separators, in any form of URL.
func TestSecrets_URL(t *testing.T) {
	separators := append(strings.Split("/%#?, @:[]\\\"\n", ""), "", "://", "%2F")
	for _, form := range []string{"nats://user:X@H", "nats://X@H", "user:X@H", "X@H", "tls://H,tls://user:X@H", "ws://X@H, ws://X@H"} {
		for _, word := range []string{"zq", "987"} { // a number can pass for a port
			for _, a := range separators {
				for _, b := range separators {
					urls := strings.NewReplacer("X", word+a+word+b+word, "H", "127.0.0.1:1").Replace(form)
					_, err := connectExternal(urls, nats.SkipHostLookup(), nats.SetCustomDialer(failingDialer{}))
					require.Error(t, err, urls)
					require.NotRegexp(t, secretPart, err.Error(), urls)
				}
			}
		}
	}
	_, err := connectExternal("nats://user:zq@127.0.0.1:1", nats.SetCustomDialer(failingDialer{}))
	require.ErrorContains(t, err, "dial 127.0.0.1:1", "a valid URL keeps its cause")
	addr := strings.TrimPrefix(natstest.New(t).URL, "nats://")
	for _, form := range []string{"H", "nats://H/", " H , user:zq@H,", "nats://user:z%2Fq@z@H", "zq@H,zq@H"} {
		nc, err := connectExternal(strings.ReplaceAll(form, "H", addr))
		require.NoError(t, err, form)
		nc.Close()
	}
}

func TestSecrets_Commands(t *testing.T) {
	t.Chdir(t.TempDir())
	const url = "nats://user:zq/zq@127.0.0.1:1"
	require.NoError(t, os.WriteFile("file", []byte(url), 0o600))
	for _, form := range []string{"-page none -addr 127.0.0.1:0 X", "league X", "league -work X", "backup X out", "restore X file"} {
		check := func(flags string) {
			err := run(t.Context(), strings.Fields(strings.Replace(form, "X", flags, 1)))
			require.Error(t, err, "%s: %s", form, flags)
			require.NotRegexp(t, secretPart, err.Error(), "%s: %s", form, flags)
		}
		for _, flags := range []string{
			"-nats " + url, url, "-nats:" + url, "---nats=" + url, "-nats nats://user:zq zq zq@127.0.0.1:1", "-nats=zq -zq@127.0.0.1:1",
			"-secret zq zq", "--secret=zq -zq", "-secretzq", "---secret=zq", "-name -secret zq", "-keep -secret=zq", "-keep " + url,
		} {
			check(flags)
		}
		for _, variable := range [][2]string{{"NATS", url}, {"NATS_FILE", "file"}, {"NATS_FILE", url}, {"SECRET_FILE", "zq"}} {
			t.Setenv("CARDVERSE_"+variable[0], variable[1])
			check("")
			t.Setenv("CARDVERSE_"+variable[0], "")
		}
	}
	require.ErrorContains(t, run(t.Context(), strings.Fields("-secret zq -name a -keep long")), `invalid value "long"`)
}

func TestSecrets_Reconnect(t *testing.T) {
	t.Parallel()
	ns := natstest.New(t)
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	defer file.Close()
	o := options{nats: strings.Replace(ns.URL, "://", "://zq@", 1)}
	_, stop, err := o.connectLog(slog.New(slog.NewTextHandler(file, nil)))
	require.NoError(t, err)
	defer stop()
	ns.Stop()
	ns.Start()
	var text []byte
	require.Eventually(t, func() bool {
		text, _ = os.ReadFile(file.Name())
		return strings.Contains(string(text), "reconnected")
	}, 20*time.Second, 10*time.Millisecond)
	require.NotContains(t, string(text), "zq")
}
