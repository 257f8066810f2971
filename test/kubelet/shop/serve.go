package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"
)

type settings struct {
	// Greeting is part of each response.
	Greeting string `json:"GREETING"`
	// Mode "broken" makes the service exit while it starts.
	Mode string `json:"MODE"`
	// ListenAfter keeps the port closed for this long.
	ListenAfter string `json:"LISTEN_AFTER"`
	// ReadyAfter fails /ready and the requests for this long, while /health passes.
	ReadyAfter string `json:"READY_AFTER"`
}

// readSettings reads the sidecar's file if there is one, and otherwise the environment.
func readSettings() *settings {
	path := os.Getenv("CHECKOUT")
	if path == "" {
		return &settings{os.Getenv("GREETING"), os.Getenv("MODE"), os.Getenv("LISTEN_AFTER"), os.Getenv("READY_AFTER")}
	}
	var result settings
	if err := json.Unmarshal(mustRead(path), &result); err != nil {
		log.Fatal(err)
	}
	return &result
}

func mustParseDuration(text string) time.Duration {
	duration, err := time.ParseDuration(text)
	if err != nil {
		log.Fatal(err)
	}
	return duration
}

type shop struct {
	settings    atomic.Pointer[settings]
	servedCount atomic.Int64
	readyAt     time.Time
}

func (s *shop) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	switch path := request.URL.Path; {
	case path == "/health":
	case path == "/metrics":
		fmt.Fprintln(response, "# TYPE http_requests_total counter")
		fmt.Fprintln(response, `http_requests_total{code="200"}`, s.servedCount.Load())
	case time.Now().Before(s.readyAt):
		http.Error(response, "warming up", http.StatusServiceUnavailable)
	case path == "/ready":
	default:
		s.servedCount.Add(1)
		body := map[string]string{"pod": os.Getenv("HOSTNAME"), "greeting": s.settings.Load().Greeting}
		json.NewEncoder(response).Encode(body)
	}
}

// serve reloads on SIGHUP. On SIGTERM it does what most servers do: it closes its port immediately, and finishes the
// open requests.
func serve() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP, syscall.SIGTERM)

	initial := readSettings()
	fmt.Println("shop starts with", initial.Greeting, "in mode", initial.Mode)
	if initial.Mode == "broken" {
		os.Exit(1)
	}

	handler := &shop{readyAt: time.Now().Add(mustParseDuration(initial.ReadyAfter))}
	handler.settings.Store(initial)
	server := &http.Server{Addr: ":3000", Handler: handler}
	time.AfterFunc(mustParseDuration(initial.ListenAfter), func() {
		if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
			log.Fatal(err)
		}
	})

	for received := range signals {
		if received == syscall.SIGTERM {
			server.Shutdown(context.Background())
			return
		}
		handler.settings.Store(readSettings())
	}
}
