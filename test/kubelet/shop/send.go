package main

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"time"
)

// outcome matches Outcome in load.ts.
type outcome struct {
	Index  int       `json:"index"`
	SentAt time.Time `json:"sentAt"`
	Status int       `json:"status,omitempty"`
	Body   string    `json:"body"`
}

// With a new connection for each request, the Service picks a pod every time. Go retries only on reused connections.
var client = http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}

// sendRequests sends ten requests a second, and prints a line of JSON for each.
func sendRequests(url, apiKey string) {
	outcomes := make(chan outcome)
	go printOutcomes(outcomes)
	ticker := time.NewTicker(100 * time.Millisecond)
	for index := 0; ; index++ {
		sentAt := <-ticker.C
		go func() {
			status, body, err := get(url, apiKey)
			if err != nil {
				body = err.Error()
			}
			outcomes <- outcome{index, sentAt, status, body}
		}()
	}
}

// printOutcomes writes once a second, because each write also wakes the container runtime and the kubelet.
func printOutcomes(outcomes <-chan outcome) {
	writer := bufio.NewWriter(os.Stdout)
	ticker := time.NewTicker(time.Second)
	for {
		select {
		case next := <-outcomes:
			json.NewEncoder(writer).Encode(next)
		case <-ticker.C:
			writer.Flush()
		}
	}
}

func get(url, apiKey string) (status int, body string, err error) {
	request, err := http.NewRequest(http.MethodGet, url, nil)
	if err != nil {
		return 0, "", err
	}
	request.Header.Set("X-API-Key", apiKey)
	response, err := client.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, "", err
	}
	return response.StatusCode, string(content), nil
}
