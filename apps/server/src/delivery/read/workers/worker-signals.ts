/**
 * A terminal or container sends signals to all its processes, but only the node should act on them. Without a
 * listener, a signal would kill the worker, or (SIGUSR1) open its inspector to everyone on the machine. The worker
 * imports this module first.
 */
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const)
  process.on(signal, () => undefined);
