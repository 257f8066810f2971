// Benchmark measures one SDK against the loopback server of go-sdk.bench.ts, and prints the figures as JSON.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"

	"config-guardian.invalid/guardian"
	"github.com/Unleash/unleash-go-sdk/v6"
	"github.com/launchdarkly/go-sdk-common/v3/ldcontext"
	"github.com/launchdarkly/go-sdk-common/v3/ldvalue"
	launchdarkly "github.com/launchdarkly/go-server-sdk/v7"
	"github.com/launchdarkly/go-server-sdk/v7/ldcomponents"
)

type content struct {
	Name, Note string
	IsBeta     bool
	Endpoints  []struct {
		Host string
		Port int
	}
}

// operation reads the nth key, and reports whether it got a value.
type operation func(n int) bool

func connectGuardian(url string) *guardian.Client {
	return must(guardian.Connect(context.Background(), guardian.Options{URLs: []string{url}, APIKey: "cfg_bench", App: "bench"}))
}

func startGuardian(url string, keys []string) operation {
	client := connectGuardian(url)
	var values []*guardian.Value[content]
	for _, key := range keys {
		values = append(values, must(guardian.Bind[content](client, key)))
	}
	return func(n int) bool { return values[n].Get().Name != "" }
}

// startUnleash leaves the payload unparsed, which favors Unleash.
func startUnleash(url string, keys []string) operation {
	client := must(unleash.NewClient(
		unleash.WithUrl(url+"/api/"),
		unleash.WithAppName("bench"),
		unleash.WithDisableMetrics(true),
		unleash.WithRefreshInterval(time.Hour),
		unleash.WithBackupPath("."),
	))
	client.WaitForReady()
	return func(n int) bool { return client.GetVariant(keys[n], unleash.VariantOptions{}).Payload.Value != "" }
}

func startLaunchDarkly(url string, keys []string) operation {
	client := must(launchdarkly.MakeCustomClient("bench", launchdarkly.Config{
		ServiceEndpoints: ldcomponents.RelayProxyEndpoints(url),
		DataSource:       ldcomponents.PollingDataSource().PollInterval(time.Hour),
		Events:           ldcomponents.NoEvents(),
		Logging:          ldcomponents.NoLogging(),
		DiagnosticOptOut: true,
	}, time.Minute))
	user := ldcontext.New("user")
	return func(n int) bool { return !must(client.JSONVariation(keys[n], user, ldvalue.Null())).IsNull() }
}

// startMiddleware calls the handler directly, because the noise of sockets would hide its cost.
func startMiddleware(url string, _ []string) operation {
	handler := connectGuardian(url).Handler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusNoContent)
	}))
	request, response := httptest.NewRequest("GET", "/orders", nil), httptest.NewRecorder()
	request.Header = http.Header{"User-Agent": {"Mozilla/5.0 (X11; Linux x86_64)"}, "Accept": {"*/*"}}
	return func(int) bool {
		handler.ServeHTTP(response, request)
		return response.Code == http.StatusNoContent
	}
}

func main() {
	subject, url, keys := os.Args[1], os.Args[2], os.Args[3:]
	starters := map[string]func(string, []string) operation{
		"ours": startGuardian, "unleash": startUnleash, "launchdarkly": startLaunchDarkly, "middleware": startMiddleware,
	}
	emptyMB := residentMB()
	operate := starters[subject](url, keys)
	pass := func() {
		for n := range keys {
			if !operate(n) {
				log.Fatalf("%s has no value for %s", subject, keys[n])
			}
		}
	}
	pass()
	addedMB := residentMB() - emptyMB

	count, startedAt := 0, cpuTime()
	for cpuTime()-startedAt < time.Second {
		for range 100 {
			pass()
			count += len(keys)
		}
	}
	ns := float64(cpuTime()-startedAt) / float64(count)
	allocations := testing.AllocsPerRun(10, pass) / float64(len(keys))
	fmt.Printf("%s\n", must(json.Marshal(map[string]float64{"ns": ns, "allocations": allocations, "mb": addedMB})))
}

// cpuTime includes the garbage collector and all other goroutines.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func residentMB() float64 {
	runtime.GC()
	var totalPages, residentPages int
	must(fmt.Sscan(string(must(os.ReadFile("/proc/self/statm"))), &totalPages, &residentPages))
	return float64(residentPages*os.Getpagesize()) / 1e6
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
