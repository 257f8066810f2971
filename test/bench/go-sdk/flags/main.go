// Flags measures one Go SDK for flags.bench.ts. Usage: flags SDK URL
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"syscall"
	"time"

	"config-guardian.invalid/guardian"
	"github.com/Unleash/unleash-go-sdk/v6"
	unleashcontext "github.com/Unleash/unleash-go-sdk/v6/context"
	"github.com/launchdarkly/go-sdk-common/v3/ldcontext"
	launchdarkly "github.com/launchdarkly/go-server-sdk/v7"
	"github.com/launchdarkly/go-server-sdk/v7/ldcomponents"
)

type evaluator func(id string) bool

func startGuardian(url string) evaluator {
	client := must(guardian.Connect(context.Background(), guardian.Options{URLs: []string{url}, APIKey: "cfg_bench", App: "bench"}))
	return func(id string) bool { return client.IsEnabled("flags/new-checkout", id) }
}

func startUnleash(url string) evaluator {
	client := must(unleash.NewClient(
		unleash.WithUrl(url+"/api/"),
		unleash.WithAppName("bench"),
		unleash.WithDisableMetrics(true),
		unleash.WithBackupPath("."),
	))
	client.WaitForReady()
	return func(id string) bool {
		return client.IsEnabled("new-checkout", unleash.FeatureOptions{Ctx: unleashcontext.Context{UserId: id}})
	}
}

func startLaunchDarkly(url string) evaluator {
	client := must(launchdarkly.MakeCustomClient("bench", launchdarkly.Config{
		ServiceEndpoints: ldcomponents.RelayProxyEndpoints(url),
		DataSource:       ldcomponents.PollingDataSource(),
		Events:           ldcomponents.NoEvents(),
		Logging:          ldcomponents.NoLogging(),
		DiagnosticOptOut: true,
	}, time.Minute))
	return func(id string) bool { return must(client.BoolVariation("new-checkout", ldcontext.New(id), false)) }
}

func main() {
	starters := map[string]func(string) evaluator{
		"guardian": startGuardian, "unleash": startUnleash, "launchdarkly": startLaunchDarkly,
	}
	isEnabled := starters[os.Args[1]](os.Args[2])
	var ids []string
	for n := range 10_000 {
		ids = append(ids, fmt.Sprintf("user-%d@example.com", n))
	}
	var count, onCount float64
	startedAt := cpuTime()
	for cpuTime()-startedAt < time.Second/2 {
		for _, id := range ids {
			count++
			if isEnabled(id) {
				onCount++
			}
		}
	}
	fmt.Println(float64(cpuTime()-startedAt)/count, onCount/count)
}

// cpuTime includes the garbage collector and all other goroutines.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
