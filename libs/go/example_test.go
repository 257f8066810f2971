package guardian_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os/signal"
	"syscall"

	"config-guardian.invalid/guardian"
)

type Checkout struct {
	Currency string `json:"currency"`
}

func (c Checkout) Validate() error {
	if len(c.Currency) != 3 {
		return errors.New("the currency must have three letters")
	}
	return nil
}

// A service connects once, reads on every request, and closes the client after it has drained.
func Example() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := guardian.Connect(ctx, guardian.Options{App: "shop", CacheFile: "cache/shop.json"})
	if err != nil {
		log.Fatal(err)
	}
	checkout, err := guardian.Bind[Checkout](c, "checkout")
	if err != nil {
		log.Fatal(err)
	}

	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, checkout.Get().Currency) })
	server := &http.Server{Addr: "127.0.0.1:3000", Handler: c.Handler(mux)}
	go func() {
		if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
			log.Fatal(err)
		}
	}()

	<-ctx.Done()
	if err := server.Shutdown(context.Background()); err != nil {
		log.Print(err)
	}
	c.Close()
}

// An invalid value never reaches the service.
func ExampleBind() {
	c := guardian.FromValues(map[string]any{"checkout": Checkout{Currency: "EUR"}})
	checkout, err := guardian.Bind[Checkout](c.Client, "checkout")
	if err != nil {
		log.Fatal(err)
	}
	for _, currency := range []string{"USD", "dollars"} {
		c.Set(map[string]any{"checkout": Checkout{Currency: currency}})
		fmt.Println(checkout.Get().Currency)
	}
	// Output:
	// USD
	// USD
}

// This decoder rejects the fields that Bind would only warn about.
func ExampleBindWith() {
	c := guardian.FromValues(map[string]any{"checkout": map[string]any{"currency": "EUR", "curency": "USD"}})
	_, err := guardian.BindWith[Checkout](c.Client, "checkout", func(data []byte, target any) error {
		decoder := json.NewDecoder(bytes.NewReader(data))
		decoder.DisallowUnknownFields()
		return decoder.Decode(target)
	})
	fmt.Println(errors.Unwrap(errors.Unwrap(err)))
	// Output: json: unknown field "curency"
}

func ExampleValue_OnChange() {
	c := guardian.FromValues(map[string]any{"pool-size": 10})
	size, err := guardian.Bind[int](c.Client, "pool-size")
	if err != nil {
		log.Fatal(err)
	}
	size.OnChange(func(old, next int) error {
		fmt.Println("Resizing the pool from", old, "to", next)
		return nil
	})
	c.Set(map[string]any{"pool-size": 20})
	// Output: Resizing the pool from 10 to 20
}

func ExampleClient_Get() {
	c := guardian.FromValues(map[string]any{"hosts": []string{"a.example.com"}})
	var hosts []string
	fmt.Println(c.Get("hosts", &hosts), hosts)
	fmt.Println(errors.Is(c.Get("typo", &hosts), guardian.ErrNoConfig))
	// Output:
	// <nil> [a.example.com]
	// true
}

func ExampleDuration() {
	type Payments struct{ Timeout guardian.Duration }
	c := guardian.FromValues(map[string]any{"payments": map[string]any{"timeout": "1m30s"}})
	payments, err := guardian.Bind[Payments](c.Client, "payments")
	if err != nil {
		log.Fatal(err)
	}
	client := &http.Client{Timeout: payments.Get().Timeout.Duration}
	fmt.Println(client.Timeout.Seconds())
	// Output: 90
}
