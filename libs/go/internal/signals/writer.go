package signals

import (
	"bufio"
	"cmp"
	"io"
	"math"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

// bufferSize is how much of a response net/http holds back, along with the headers, unless the handler flushes.
const bufferSize = 4096

const noDeadline = math.MaxInt64

// writer records which status the caller of a request has really received. It keeps the optional methods of the writer
// that it wraps. The handler's goroutine owns status and size. The meter's timer also reads the atomic fields.
type writer struct {
	http.ResponseWriter
	caller     caller
	clock      clock.Clock
	status     int          // The status that the handler has chosen, or zero.
	size       int          // The bytes of the body so far.
	sentStatus atomic.Int32 // Zero until the headers have left the buffer.
	// deadline is the clock's time from which writes fail. A handler may move it from any goroutine.
	deadline   atomic.Int64
	isHijacked atomic.Bool
	isCutOff   atomic.Bool // The handler has written after the deadline.
}

func (w *writer) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *writer) WriteHeader(status int) {
	if w.status == 0 && status >= http.StatusOK {
		w.status = status
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *writer) Write(data []byte) (int, error) {
	w.addBody(len(data))
	return w.ResponseWriter.Write(data)
}

func (w *writer) WriteString(data string) (int, error) {
	w.addBody(len(data))
	return io.WriteString(w.ResponseWriter, data)
}

// ReadFrom keeps sendfile working. The start goes through Write, because the source may fail or hang before it.
func (w *writer) ReadFrom(source io.Reader) (int64, error) {
	start, err := io.Copy(struct{ io.Writer }{w}, io.LimitReader(source, bufferSize))
	if err != nil || start < bufferSize {
		return start, err
	}
	rest, err := io.Copy(w.ResponseWriter, source)
	return start + rest, err
}

func (w *writer) Flush() { _ = w.FlushError() }

func (w *writer) FlushError() error {
	w.checkDeadline()
	w.markSent(http.StatusOK)
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// SetWriteDeadline replaces the server's WriteTimeout. [http.ResponseController] calls it.
func (w *writer) SetWriteDeadline(deadline time.Time) error {
	if err := http.NewResponseController(w.ResponseWriter).SetWriteDeadline(deadline); err != nil {
		return err
	}
	if deadline.IsZero() {
		w.deadline.Store(noDeadline)
	} else {
		w.setTimeout(deadline.Sub(w.clock.Date()))
	}
	return nil
}

func (w *writer) setTimeout(timeout time.Duration) {
	now := w.clock.Now()
	w.deadline.Store(int64(now + min(timeout, noDeadline-now)))
}

// checkDeadline precedes each write. A late write may succeed, because net/http buffers it, but it never arrives.
func (w *writer) checkDeadline() {
	if deadline := w.deadline.Load(); deadline != noDeadline && w.clock.Now() >= time.Duration(deadline) {
		w.isCutOff.Store(true)
	}
}

// CloseNotify is deprecated, but Gin's streaming panics without it.
func (w *writer) CloseNotify() <-chan bool {
	if notifier, ok := w.ResponseWriter.(interface{ CloseNotify() <-chan bool }); ok {
		return notifier.CloseNotify()
	}
	return nil
}

func (w *writer) addBody(size int) {
	w.checkDeadline()
	w.status = cmp.Or(w.status, http.StatusOK)
	w.size += size
	if w.size >= bufferSize {
		w.markSent(http.StatusOK)
	}
}

// markSent ignores a response that comes after the caller has given up.
func (w *writer) markSent(defaultStatus int) {
	w.status = cmp.Or(w.status, defaultStatus)
	if !w.caller.hasLeft() {
		w.sentStatus.Store(int32(w.status))
	}
}

// pusher is the writer for HTTP/2, the only version with server push.
type pusher struct{ *writer }

func (w pusher) Push(target string, options *http.PushOptions) error {
	return w.ResponseWriter.(http.Pusher).Push(target, options)
}

// withOptionalMethods adds the methods that handlers take for a sign of the protocol.
func (w *writer) withOptionalMethods(r *http.Request) http.ResponseWriter {
	if r.ProtoMajor == 1 {
		return hijacker{w}
	}
	if _, canPush := w.ResponseWriter.(http.Pusher); canPush {
		return pusher{w}
	}
	return w
}

// hijacker is the writer for HTTP/1, the only version whose connections can be hijacked.
type hijacker struct{ *writer }

func (w hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffer, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err == nil {
		w.isHijacked.Store(true)
		w.markSent(http.StatusSwitchingProtocols)
	}
	return conn, buffer, err
}
