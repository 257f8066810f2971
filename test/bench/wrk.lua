-- Configures wrk from environment variables, and prints its results as one line of JSON.
wrk.method = os.getenv("WRK_METHOD") or "GET"
wrk.body = os.getenv("WRK_BODY")
wrk.headers["Origin"] = os.getenv("WRK_ORIGIN")
wrk.headers["Authorization"] = os.getenv("WRK_AUTHORIZATION")
if wrk.body then wrk.headers["Content-Type"] = "application/json" end

function done(summary, latency, requests)
  local errors = summary.errors
  io.stderr:write(string.format(
    '{"requests":%d,"microseconds":%d,"p50":%d,"p95":%d,"p99":%d,"errors":%d,"refused":%d,"cpuSeconds":%.6f}\n',
    summary.requests, summary.duration, latency:percentile(50), latency:percentile(95), latency:percentile(99),
    errors.connect + errors.read + errors.write + errors.timeout, errors.status, os.clock()))
end
