//go:build unix

package guardian

import (
	"bufio"
	"fmt"
	"io"
	"net/http/httptest"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// hostEnding is a line for testdata/host, or a signal.
type hostEnding struct {
	line   string
	signal syscall.Signal
	want   string
}

func TestProcessBehavesAsWithoutTheSDK(t *testing.T) {
	node := httptest.NewServer(&testNode{})
	defer node.Close()
	directory := t.TempDir()
	plain, withSDK := buildHost(t, directory, "plain"), buildHost(t, directory, "sdk")
	endings := map[string]hostEnding{
		"return":          {line: "return", want: "exit status 0"},
		"Close":           {line: "close", want: "exit status 0"},
		"os.Exit":         {line: "exit", want: "exit status 3"},
		"panic":           {line: "panic", want: "exit status 2"},
		"handled SIGTERM": {line: "handle", want: "exit status 0"},
		"SIGTERM":         {signal: syscall.SIGTERM, want: "signal: terminated"},
		"SIGQUIT":         {signal: syscall.SIGQUIT, want: "exit status 2"},
		"SIGINT":          {signal: syscall.SIGINT, want: "signal: interrupt"},
		"SIGHUP":          {signal: syscall.SIGHUP, want: "signal: hangup"},
	}
	for name, ending := range endings {
		t.Run(name, func(t *testing.T) {
			want := runHost(t, plain, node.URL, ending)
			expectEqual(t, strings.HasSuffix(want, ending.want), true)
			expectEqual(t, runHost(t, withSDK, node.URL, ending), want)
		})
	}
}

func buildHost(t *testing.T, directory, tag string) string {
	path := filepath.Join(directory, tag)
	if output, err := exec.Command("go", "build", "-tags", tag, "-o", path, "./testdata/host").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	return path
}

// runHost returns the program's output, followed by how it ended.
func runHost(t *testing.T, path, nodeURL string, ending hostEnding) string {
	if ending.signal != 0 && signal.Ignored(ending.signal) {
		t.Skip("the program would inherit that this signal is ignored")
	}
	host := exec.Command(path)
	host.Dir = filepath.Dir(path)
	host.Env = []string{"CG_URL=" + nodeURL, "CG_API_KEY=cfg_test", "CG_APP=shop", "GORACE=atexit_sleep_ms=0"}
	input, output := must(host.StdinPipe()), bufio.NewScanner(must(host.StdoutPipe()))
	if err := host.Start(); err != nil {
		t.Fatal(err)
	}
	defer time.AfterFunc(2*time.Minute, func() { host.Process.Kill() }).Stop()

	var result strings.Builder
	for output.Scan() {
		fmt.Fprintln(&result, output.Text())
		if output.Text() != "ready" {
			continue
		}
		if ending.signal != 0 {
			host.Process.Signal(ending.signal)
		} else {
			io.WriteString(input, ending.line+"\n")
		}
	}
	host.Wait()
	return result.String() + host.ProcessState.String()
}
