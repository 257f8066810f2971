// A service that fails every request, over h2c. Its arguments are the address, and which handler is outermost.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"

	"config-guardian.invalid/guardian"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/h2c"
)

func main() {
	address, outermost := os.Args[1], os.Args[2]
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := guardian.Connect(ctx, guardian.Options{App: "shop"})
	if err != nil {
		log.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusInternalServerError) })
	mux.HandleFunc("/metrics", func(http.ResponseWriter, *http.Request) {})
	handlers := map[string]http.Handler{
		"h2c":      h2c.NewHandler(c.Handler(mux), &http2.Server{}),
		"guardian": c.Handler(h2c.NewHandler(mux, &http2.Server{})),
	}
	go func() { log.Fatal(http.ListenAndServe(address, handlers[outermost])) }()
	<-ctx.Done()
	c.Close()
}
