package signals

import (
	"bufio"
	"cmp"
	"context"
	"io"
	"net"
	"net/http"
	"sync/atomic"
)

// bufferSize is how much of a response net/http holds back, along with the headers, unless the handler flushes.
const bufferSize = 4096

// writer records the status of a response, and keeps the optional methods of the writer that it wraps.
type writer struct {
	http.ResponseWriter
	ctx        context.Context
	status     int
	size       int
	sentStatus atomic.Int32 // Zero until the headers have left the buffer.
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
	w.markSent(http.StatusOK)
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// CloseNotify is deprecated, but Gin's streaming panics without it.
func (w *writer) CloseNotify() <-chan bool {
	if notifier, ok := w.ResponseWriter.(interface{ CloseNotify() <-chan bool }); ok {
		return notifier.CloseNotify()
	}
	return nil
}

func (w *writer) addBody(size int) {
	w.status = cmp.Or(w.status, http.StatusOK)
	w.size += size
	if w.size >= bufferSize {
		w.markSent(http.StatusOK)
	}
}

// markSent ignores a response that comes after the caller has given up.
func (w *writer) markSent(defaultStatus int) {
	w.status = cmp.Or(w.status, defaultStatus)
	if w.ctx.Err() == nil {
		w.sentStatus.Store(int32(w.status))
	}
}

// hijacker is the writer for HTTP/1, the only version whose connections can be hijacked.
type hijacker struct{ *writer }

func (w hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffer, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err == nil {
		w.markSent(http.StatusSwitchingProtocols)
	}
	return conn, buffer, err
}
