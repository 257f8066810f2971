// A service with the real SDK, for one worker thread: the clients of a thread share their counts.
const { createServer } = require('node:http');
const { parentPort, workerData } = require('node:worker_threads');
const { connect } = require(workerData.sdk);

void connect({ ...workerData.options, waitMs: 240_000, warn() {} }).then((config) => {
  const server = createServer((request, response) => {
    response.statusCode = Number(request.url.slice(1));
    response.end(config.get('service').origin);
  });
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
});
