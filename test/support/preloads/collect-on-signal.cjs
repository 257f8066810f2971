// Preloaded into a process under test, so that `forceGc` can trigger garbage collection with a signal.
process.on('SIGUSR2', () => globalThis.gc());
