//go:build sdk

package main

import (
	"context"
	"log"
	"net/http"
	"time"

	"config-guardian.invalid/guardian"
)

func useSDK() (closeSDK func()) {
	c, err := guardian.Connect(context.Background(), guardian.Options{CacheFile: "cache.json", Wait: time.Minute})
	if err != nil {
		log.Fatal(err)
	}
	port, err := guardian.Bind[int](c, "port")
	if err != nil {
		log.Fatal(err)
	}
	port.OnChange(func(_, _ int) error { return nil })
	port.Get()
	c.Handler(http.NotFoundHandler())
	c.Transport(nil)
	c.Record("jobs", nil)
	return c.Close
}
