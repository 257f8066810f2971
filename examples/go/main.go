// Greeter serves a greeting that follows its config.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"config-guardian.invalid/guardian"
)

// Greeting is the config's content. DelayMs and FailPercent let you try a bad change.
type Greeting struct {
	Text        string `json:"text"`
	DelayMs     int    `json:"delayMs"`
	FailPercent int    `json:"failPercent"`
}

// Validate keeps an unusable value out of the service.
func (g Greeting) Validate() error {
	if g.Text == "" {
		return errors.New("text must not be empty")
	}
	return nil
}

func greet(w http.ResponseWriter, greeting Greeting) {
	time.Sleep(time.Duration(greeting.DelayMs) * time.Millisecond)
	if rand.IntN(100) < greeting.FailPercent {
		http.Error(w, "Failed", http.StatusInternalServerError)
		return
	}
	fmt.Fprintln(w, greeting.Text)
}

func main() {
	address := flag.String("listen", "127.0.0.1:3000", "address to listen on")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	config, err := guardian.Connect(ctx, guardian.Options{App: "greeter", CacheFile: "cache/greeter.json"})
	if err != nil {
		log.Fatal(err)
	}
	greeting, err := guardian.Bind[Greeting](config, "greeting")
	if err != nil {
		log.Fatal(err)
	}

	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { greet(w, greeting.Get()) })
	server := &http.Server{Addr: *address, Handler: config.Handler(mux), ReadHeaderTimeout: 10 * time.Second}
	go func() {
		if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
			log.Fatal(err)
		}
	}()

	<-ctx.Done()
	drain, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if err := server.Shutdown(drain); err != nil {
		log.Print(err)
	}
	// Close tells the nodes that this is no crash, so it is not deferred.
	config.Close()
}
