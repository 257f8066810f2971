package signals

// This file counts incoming HTTP and gRPC requests. A 5xx response, a panic or no response is bad. A redirect or a 4xx
// is a refusal. Only the remaining, good responses count toward the latency.
//
// A request's own goroutine counts it when its handler returns, and the meter's timer counts one that takes too long.
// Meter.mu guards the list of open requests, so only the first of the two counts it.

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	maxOpen          = 30 * time.Second
	maxLatency       = 10 * time.Second          // A few downloads must not dominate the mean.
	probeFailure     = 10 * time.Second          // The service counts as not ready for this long after a failed probe.
	statusUnanswered = http.StatusGatewayTimeout // A proxy would return this for a request without a response.
)

// Probes are counted separately, because they would dilute the failures of a quiet service.
var probeAgents = []string{
	"kube-probe", "ELB-HealthChecker", "Amazon-Route53-Health", "GoogleHC", "Edge Health Probe",
	"Load Balancer Agent", "HealthCheck/", "Envoy/HC", "Consul Health Check", "Blackbox",
}

// request is an incoming request. It is counted once: when it ends, when its caller leaves, or after maxOpen.
type request struct {
	writer
	startedAt   time.Duration
	grpcTimeout string
	position    int // The index in Meter.open, until isCounted is set. Meter.mu guards both.
	isCounted   bool
	isProbe     bool
	offersH2C   bool // The caller asks for an upgrade to HTTP/2, which a server may ignore.
}

// Handler counts the requests that next serves. It calls onH2C if next takes over a whole HTTP/2 connection, whose
// requests it cannot see.
func (m *Meter) Handler(next http.Handler, onH2C func()) http.Handler {
	m.mu.Lock()
	m.totals.hasHandler = true
	m.mu.Unlock()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isHTTP2Preface := r.Method == "PRI" && r.RequestURI == "*"; isHTTP2Preface {
			onH2C()
			next.ServeHTTP(w, r)
			return
		}
		agent := header(r.Header, "User-Agent")
		if strings.HasPrefix(agent, "Prometheus") {
			next.ServeHTTP(w, r)
			return
		}
		req := m.begin(w, r, agent)
		// A panic is not recovered, so that it keeps its stack.
		hasReturned := false
		defer func() { m.end(req, r, hasReturned) }()
		next.ServeHTTP(req.withOptionalMethods(r), r)
		hasReturned = true
		if req.isH2CConnection() {
			onH2C()
		}
	})
}

func (m *Meter) begin(w http.ResponseWriter, r *http.Request, agent string) *request {
	isProbe := slices.ContainsFunc(probeAgents, func(prefix string) bool { return strings.HasPrefix(agent, prefix) })
	server, _ := r.Context().Value(http.ServerContextKey).(*http.Server)
	req := &request{
		writer:      writer{ResponseWriter: w, caller: callerOf(r, server), clock: m.clock},
		startedAt:   m.clock.Now(),
		grpcTimeout: header(r.Header, "Grpc-Timeout"),
		isProbe:     isProbe || strings.HasPrefix(r.URL.Path, "/grpc.health.v1.Health/"),
		offersH2C:   header(r.Header, "Upgrade") == "h2c",
	}
	req.deadline.Store(noDeadline)
	if server != nil && server.WriteTimeout > 0 {
		req.setTimeout(server.WriteTimeout)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	req.position = len(m.open)
	m.open = append(m.open, req)
	return req
}

func (m *Meter) end(req *request, r *http.Request, hasReturned bool) {
	elapsed := m.clock.Now() - req.startedAt
	status := cmp.Or(req.status, http.StatusOK)
	if req.sentStatus.Load() == 0 {
		req.checkDeadline() // The response is written only now.
	}
	isFinished := !req.caller.hasLeft() && !req.isCutOff.Load()
	switch {
	case !isFinished:
		status = req.unfinishedStatus(elapsed)
	case !hasReturned:
		status = http.StatusInternalServerError
	case strings.HasPrefix(header(r.Header, "Content-Type"), "application/grpc"):
		status = grpcStatus(req.Header(), status)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if req.isCounted {
		return
	}
	isGood := m.count(req, status)
	if isGood && isFinished && status != http.StatusSwitchingProtocols {
		m.totals.timedResponses++
		m.totals.latencyMicros += min(elapsed, maxLatency).Microseconds()
	}
}

// countAbandoned counts requests whose handler may never return. It iterates backward, because count removes them.
func (m *Meter) countAbandoned() {
	for _, req := range slices.Backward(m.open) {
		if elapsed := m.totals.At - req.startedAt; elapsed >= maxOpen || req.caller.hasLeft() {
			m.count(req, req.unfinishedStatus(elapsed))
		}
	}
}

// removeOpen moves the last open request into the gap, so that it takes constant time.
func (m *Meter) removeOpen(req *request) {
	last := len(m.open) - 1
	m.open[last].position = req.position
	m.open[req.position] = m.open[last]
	m.open = slices.Delete(m.open, last, last+1)
}

// count counts an open request, and reports whether it was successful work. The caller holds mu.
func (m *Meter) count(req *request, status int) bool {
	m.removeOpen(req)
	req.isCounted = true

	if req.isH2CConnection() {
		return false
	}
	if req.isProbe {
		m.countTime()
		m.totals.isProbed = true
		if status >= 400 {
			m.probeFailedUntil = m.totals.At + probeFailure
		}
		return false
	}
	m.totals.responses.add(status >= 500)
	if status >= 500 {
		return false
	}
	isRefused := status >= 300 && status != http.StatusNotModified
	m.totals.refusals.add(isRefused)
	return !isRefused
}

func (req *request) isH2CConnection() bool { return req.offersH2C && req.isHijacked.Load() }

// unfinishedStatus returns the status that the caller has received, as for a stream, or else statusUnanswered.
func (req *request) unfinishedStatus(elapsed time.Duration) int {
	if req.isCutOff.Load() || (req.caller.hasLeft() && hasMissedDeadline(req.grpcTimeout, elapsed)) {
		return statusUnanswered
	}
	return cmp.Or(int(req.sentStatus.Load()), statusUnanswered)
}

var grpcUnitSeconds = map[string]float64{"H": 3600, "M": 60, "S": 1, "m": 1e-3, "u": 1e-6, "n": 1e-9}

// hasMissedDeadline allows for the caller's timer starting before its call arrives.
func hasMissedDeadline(grpcTimeout string, elapsed time.Duration) bool {
	unit := strings.TrimLeft(grpcTimeout, "0123456789")
	amount, _ := strconv.ParseFloat(strings.TrimSuffix(grpcTimeout, unit), 64)
	timeout := amount * grpcUnitSeconds[unit]
	return timeout > 0 && elapsed.Seconds() >= 0.8*timeout
}

// grpcStatus returns the HTTP equivalent of a gRPC result, whose own HTTP status is 200 even if the call fails.
func grpcStatus(h http.Header, httpStatus int) int {
	switch cmp.Or(header(h, "Grpc-Status"), header(h, http.TrailerPrefix+"Grpc-Status")) {
	case "", "0":
		return httpStatus
	case "2", "4", "12", "13", "14", "15": // UNKNOWN, DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE, DATA_LOSS
		return http.StatusInternalServerError
	default:
		return http.StatusBadRequest
	}
}

// header is Header.Get without the cost of canonicalizing the name.
func header(h http.Header, canonicalName string) string {
	if values := h[canonicalName]; len(values) > 0 {
		return values[0]
	}
	return ""
}
