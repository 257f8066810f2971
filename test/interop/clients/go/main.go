// Usage: clients consul|consul-upstream|ofrep URL. Each client prints what it reads as lines of JSON.
package main

import (
	"context"
	"encoding/json"
	"os"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/open-feature/go-sdk-contrib/providers/ofrep"
	"github.com/open-feature/go-sdk/openfeature"
)

func main() {
	clients := map[string]func(string){"consul": watchConsul, "consul-upstream": useUpstream, "ofrep": pollFlags}
	clients[os.Args[1]](os.Args[2])
}

func watchConsul(url string) {
	kv := must(api.NewClient(&api.Config{Address: url})).KV()
	options := &api.QueryOptions{}
	for {
		pairs, meta, err := kv.List("checkout/", options)
		check(err)
		options.WaitIndex = meta.LastIndex
		tree := map[string]string{}
		for _, pair := range pairs {
			tree[pair.Key] = string(pair.Value)
		}
		currency, _, err := kv.Get("checkout/currency", nil)
		check(err)
		missing, _, err := kv.Get("checkout/missing", nil)
		check(err)
		keys, _, err := kv.Keys("checkout/", "/", nil)
		check(err)
		report(map[string]any{"tree": tree, "keys": keys, "currency": string(currency.Value), "missing": missing})
	}
}

func useUpstream(url string) {
	client := must(api.NewClient(&api.Config{Address: url}))
	check(client.Agent().ServiceRegister(&api.AgentServiceRegistration{Name: "billing", Port: 8443}))
	services, _, err := client.Health().Service("billing", "", true, nil)
	check(err)

	options := func() *api.LockOptions {
		return &api.LockOptions{Key: "locks/billing", LockTryOnce: true, LockWaitTime: time.Second}
	}
	first, second := must(client.LockOpts(options())), must(client.LockOpts(options()))
	acquired := []bool{must(first.Lock(nil)) != nil, must(second.Lock(nil)) != nil}
	check(first.Unlock())
	acquired = append(acquired, must(second.Lock(nil)) != nil)

	_, err = client.KV().Put(&api.KVPair{Key: "checkout/currency", Value: []byte("XXX")}, nil)
	writeError := ""
	if err != nil {
		writeError = err.Error()
	}
	report(map[string]any{"port": services[0].Service.Port, "acquired": acquired, "writeError": writeError})
}

func pollFlags(url string) {
	check(openfeature.SetProviderAndWait(ofrep.NewProvider(url)))
	client := openfeature.NewDefaultClient()
	ctx, user := context.Background(), openfeature.NewEvaluationContext("user-1", nil)
	for ; ; time.Sleep(250 * time.Millisecond) {
		missing, _ := client.BooleanValueDetails(ctx, "missing", false, user)
		mismatch, _ := client.BooleanValueDetails(ctx, "checkout/currency", false, user)
		report(map[string]any{
			"boolean":  client.Boolean(ctx, "checkout/express", false, user),
			"string":   client.String(ctx, "checkout/currency", "", user),
			"integer":  client.Int(ctx, "checkout/database/port", 0, user),
			"float":    client.Float(ctx, "checkout/fee", 0, user),
			"object":   client.Object(ctx, "checkout/database", nil, user),
			"missing":  missing.ErrorCode,
			"mismatch": mismatch.ErrorCode,
		})
	}
}

func report(value any) {
	check(json.NewEncoder(os.Stdout).Encode(value))
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
