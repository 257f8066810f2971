// Greeter serves a greeting from the file that the agent keeps up to date, and reloads it on SIGHUP.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	"go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/exporters/prometheus"
	"go.opentelemetry.io/otel/sdk/metric"
)

// DelayMs and FailPercent let you try a bad change.
type greeting struct {
	Text        string
	DelayMs     int
	FailPercent int
}

var current atomic.Pointer[greeting]

func load() error {
	content, err := os.ReadFile("greeting.json")
	if err != nil {
		return err
	}
	var next greeting
	if err := json.Unmarshal(content, &next); err != nil {
		return err
	}
	current.Store(&next)
	return nil
}

func reloadOnHangup() {
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	for range hangups {
		if err := load(); err != nil {
			log.Printf("keeping the old config: %v", err)
		}
	}
}

func greet(w http.ResponseWriter, _ *http.Request) {
	config := current.Load()
	time.Sleep(time.Duration(config.DelayMs) * time.Millisecond)
	if rand.IntN(100) < config.FailPercent {
		http.Error(w, "Failed", http.StatusInternalServerError)
		return
	}
	fmt.Fprintln(w, config.Text)
}

func main() {
	address := flag.String("listen", "127.0.0.1:3000", "address to listen on")
	check := flag.Bool("check", false, "load the config and exit")
	flag.Parse()
	if err := load(); err != nil {
		log.Fatal(err)
	}
	if *check {
		return
	}
	go reloadOnHangup()

	exporter, err := prometheus.New()
	if err != nil {
		log.Fatal(err)
	}
	otel.SetMeterProvider(metric.NewMeterProvider(metric.WithReader(exporter)))

	routes := http.NewServeMux()
	routes.HandleFunc("/", greet)
	routes.HandleFunc("/health", func(http.ResponseWriter, *http.Request) {})
	routes.Handle("/metrics", promhttp.Handler())
	log.Fatal(http.ListenAndServe(*address, otelhttp.NewHandler(routes, "greeter")))
}
