// Shop stands for the user's programs in the examples, and also sends the tests' requests. It is written in Go because
// an emulated machine is too slow for more Node processes than the agents.
package main

import (
	"flag"
	"log"
	"os"
)

func main() {
	config := flag.String("config", "", "print this file and exit, as the job of agent-init.yaml")
	target := flag.String("send-to", "", "send requests to this URL")
	flag.Parse()

	switch {
	case *config != "":
		os.Stdout.Write(mustRead(*config))
	case *target != "":
		sendRequests(*target, os.Getenv("API_KEY"))
	default:
		serve()
	}
}

func mustRead(path string) []byte {
	content, err := os.ReadFile(path)
	if err != nil {
		log.Fatal(err)
	}
	return content
}
