// Probe measures one round of reads for each line of input. Usage: probe URL KEY...
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"syscall"
	"testing"
	"time"

	"config-guardian.invalid/guardian"
)

const (
	roundTime      = 200 * time.Millisecond
	passesPerBatch = 10_000
)

type content struct{ Port int }

func main() {
	options := guardian.Options{URLs: os.Args[1:2], APIKey: "cfg_bench", App: "bench", Wait: time.Minute}
	client := must(guardian.Connect(context.Background(), options))
	var values []*guardian.Value[content]
	for _, key := range os.Args[2:] {
		values = append(values, must(guardian.Bind[content](client, key)))
	}
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		count, startedAt := 0, cpuTime()
		for cpuTime()-startedAt < roundTime {
			for range passesPerBatch {
				readAll(values)
			}
			count += passesPerBatch * len(values)
		}
		ns := float64(cpuTime()-startedAt) / float64(count)
		allocations := testing.AllocsPerRun(1_000, func() { readAll(values) }) / float64(len(values))
		fmt.Printf("{\"ns\":%g,\"allocations\":%g}\n", ns, allocations)
	}
}

func readAll(values []*guardian.Value[content]) {
	for _, value := range values {
		if value.Get().Port == 0 {
			log.Fatal("a config has no value")
		}
	}
}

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
