// Greeter reads the config greeting on every request, and banner only at startup.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"net/http"
	"os"

	"config-guardian.invalid/guardian"
)

type greeting struct {
	Text        string `json:"text"`
	DelayMs     int    `json:"delayMs"`
	FailPercent int    `json:"failPercent"`
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	config := must(guardian.Connect(context.Background(), guardian.Options{}))
	banner := must(guardian.Bind[string](config, "banner")).Get()
	bound := must(guardian.Bind[greeting](config, "greeting"))

	greet := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		current := bound.Get()
		if rand.IntN(100) < current.FailPercent {
			w.WriteHeader(http.StatusInternalServerError)
		}
		fmt.Fprintf(w, "%s: %s", banner, current.Text)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), config.Handler(greet)))
}
