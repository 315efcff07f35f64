// Command web builds and serves a browser client for playing President and CORE7 against bots, and prints its URL.
// It needs the go command at run time, to compile the engine to WebAssembly.
//
//	go run .
//	go run . -export DIR    # write static files for any web server
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/cardverse/rules/examples/internal/clientdir"
	"github.com/cardverse/rules/examples/web/page"
)

func main() {
	addr := flag.String("addr", "127.0.0.1:8080", "listen on `host:port`; port 0 picks a free port")
	export := flag.String("export", "", "write the client to `directory` as static files and exit")
	flag.Usage = func() {
		fmt.Fprint(flag.CommandLine.Output(), "Usage: web [flags]\n\nBuilds and serves the browser client for President and CORE7. Requires the go command.\n\n")
		flag.PrintDefaults()
	}
	flag.Parse()
	err := run(*addr, *export)
	if err != nil {
		fmt.Fprintln(os.Stderr, "web:", err)
		os.Exit(1)
	}
}

func run(addr, export string) error {
	if export != "" {
		return exportClient(export)
	}
	dir, err := os.MkdirTemp("", "cardverse-web-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return fmt.Errorf("%w (use -addr to choose another address)", err)
	}
	defer listener.Close()
	if err := page.Build(dir, ""); err != nil {
		return err
	}
	fmt.Printf("http://%s/\n", listener.Addr())
	server := &http.Server{Handler: page.Handler(dir), ReadHeaderTimeout: 10 * time.Second}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// exportClient writes the client to dir, unless that would replace another site's files.
func exportClient(dir string) error {
	if err := clientdir.Check(dir); err != nil {
		return err
	}
	return page.Build(dir, "")
}
