// A gRPC server that reads greeting.json at startup. Its arguments are the gRPC address and the metrics address.
package main

import (
	"context"
	"encoding/json"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"time"

	middleware "github.com/grpc-ecosystem/go-grpc-middleware/providers/prometheus"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	pb "google.golang.org/grpc/interop/grpc_testing"
	"google.golang.org/grpc/status"
)

type greeter struct {
	pb.UnimplementedTestServiceServer
	Text        string
	DelayMs     int
	FailPercent int
}

func (g *greeter) UnaryCall(context.Context, *pb.SimpleRequest) (*pb.SimpleResponse, error) {
	time.Sleep(time.Duration(g.DelayMs) * time.Millisecond)
	if rand.IntN(100) < g.FailPercent {
		return nil, status.Error(codes.Internal, "failed")
	}
	return &pb.SimpleResponse{Username: g.Text}, nil
}

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	content, err := os.ReadFile("greeting.json")
	exitOn(err)
	var service greeter
	exitOn(json.Unmarshal(content, &service))

	metrics := middleware.NewServerMetrics(middleware.WithServerHandlingTimeHistogram())
	prometheus.MustRegister(metrics)
	go func() { exitOn(http.ListenAndServe(os.Args[2], promhttp.Handler())) }()

	server := grpc.NewServer(grpc.UnaryInterceptor(metrics.UnaryServerInterceptor()))
	pb.RegisterTestServiceServer(server, &service)
	listener, err := net.Listen("tcp", os.Args[1])
	exitOn(err)
	exitOn(server.Serve(listener))
}
