// Host prints the state that a library could change in its process, and then ends as its first line of input says.
// With the build tag sdk, it uses the SDK first.
package main

import (
	"bufio"
	"fmt"
	"log"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
)

// globals is initialized before main, but after the SDK's packages.
var globals = listGlobals()

func listGlobals() [6]any {
	return [...]any{http.DefaultTransport, http.DefaultClient, http.DefaultServeMux, net.DefaultResolver, slog.Default(), log.Writer()}
}

func main() {
	closeSDK := useSDK()
	printState()
	fmt.Println("ready")

	ending, _ := bufio.NewReader(os.Stdin).ReadString('\n')
	switch strings.TrimSpace(ending) {
	case "exit":
		os.Exit(3)
	case "panic":
		defer closeSDK()
		panic("broken")
	case "close":
		closeSDK()
		printState()
	case "handle":
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, syscall.SIGTERM)
		syscall.Kill(os.Getpid(), syscall.SIGTERM)
		fmt.Println(<-signals)
	}
}

func printState() {
	// Signal masks belong to threads, and the runtime blocks all signals in some of its own.
	runtime.LockOSThread()
	status, _ := os.ReadFile("/proc/thread-self/status")
	for line := range strings.Lines(string(status)) {
		switch name, _, _ := strings.Cut(line, ":"); name {
		case "SigBlk", "SigIgn", "SigCgt", "Umask":
			fmt.Print(line)
		}
	}
	transport := http.DefaultTransport.(*http.Transport)
	directory, _ := os.Getwd()
	fmt.Println("same globals:", globals == listGlobals())
	fmt.Printf("types: %T %T %T\n", http.DefaultClient.Transport, slog.Default().Handler(), log.Writer())
	fmt.Println("transport:", transport.TLSClientConfig == nil, transport.DisableKeepAlives, http.DefaultClient.Timeout)
	fmt.Printf("routes: %v\n", http.DefaultServeMux)
	fmt.Println("process:", directory, os.Environ(), log.Flags(), runtime.GOMAXPROCS(0), debug.SetMemoryLimit(-1))
}
