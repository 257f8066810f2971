// Prints the number of loaded modules when the process exits.
const { isMainThread } = require('node:worker_threads');

process.on('exit', () => {
  if (!isMainThread) return;
  const loaded = Object.keys(require.cache);
  // prom-client loads @opentelemetry/api, which does nothing on its own.
  const telemetryModules = loaded.filter((path) => /@opentelemetry.(?!api[/\\])/.test(path));
  require('node:fs').writeSync(
    2,
    `loaded modules: ${loaded.length}, of OpenTelemetry's SDK: ${telemetryModules.length}\n`,
  );
});
