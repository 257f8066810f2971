package signals

import (
	"context"
	"net/http"
	"reflect"
)

// caller is the sender of an incoming request.
type caller struct {
	ctx            context.Context
	hasBaseContext bool
}

func callerOf(r *http.Request, server *http.Server) caller {
	return caller{ctx: r.Context(), hasBaseContext: server != nil && server.BaseContext != nil}
}

// hasLeft reports whether the caller has stopped waiting. A server that drains may cancel its BaseContext, which also
// ends the contexts of all requests, although their callers still get the responses.
func (c caller) hasLeft() bool {
	if c.ctx.Err() == nil {
		return false
	}
	return !c.hasBaseContext || !isBaseCanceled(c.ctx)
}

// isBaseCanceled looks for the nearest ancestor without the server, which net/http adds directly to the base context.
// Calling BaseContext again is no alternative, because it needs the listener and may return a new context.
func isBaseCanceled(ctx context.Context) bool {
	for ctx != nil && ctx.Value(http.ServerContextKey) != nil {
		ctx = parentOf(ctx)
	}
	return ctx != nil && ctx.Err() != nil
}

// parentOf returns the context that ctx embeds, as those of the standard library do, or else nil.
func parentOf(ctx context.Context) context.Context {
	value := reflect.Indirect(reflect.ValueOf(ctx))
	if value.Kind() != reflect.Struct {
		return nil
	}
	field, exists := value.Type().FieldByName("Context")
	if !exists || !field.Anonymous {
		return nil
	}
	embedded, err := value.FieldByIndexErr(field.Index)
	if err != nil || !embedded.CanInterface() {
		return nil
	}
	parent, _ := embedded.Interface().(context.Context)
	return parent
}
