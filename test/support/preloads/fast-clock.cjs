/**
 * Preloaded into the server (`NODE_OPTIONS=--require`). The wall clock runs twenty times as fast, so that a test need
 * not wait a real minute. Timers are not affected.
 */
const now = Date.now.bind(Date);
const startedAt = now();
Date.now = () => startedAt + 20 * (now() - startedAt);
