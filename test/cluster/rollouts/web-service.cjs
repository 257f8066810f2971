// An HTTP service for any build of the library. Its parent names the fault that it has while it uses a candidate.
const { createServer } = require('node:http');

const [library, optionsText] = process.argv.slice(2);
const options = JSON.parse(optionsText);
const stallMs = 2_000;

let fault = 'none';
let requestCount = 0;

function statusWithCandidate() {
  if (fault === 'errors') return 500;
  if (fault === 'some errors') return requestCount % 3 === 0 ? 500 : 200;
  if (fault === 'refusals') return 403;
  if (fault === 'stalls' && requestCount % 20 === 0)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, stallMs);
  return 200;
}

async function main() {
  const config = await require(library).connect(options);
  const server = createServer((_request, response) => {
    requestCount += 1;
    const { origin } = config.get(options.keys[0]);
    response.statusCode = origin === 'candidate' ? statusWithCandidate() : 200;
    response.end(origin);
  });
  server.listen(0, '127.0.0.1', () => process.send(server.address().port));
}

process.on('message', (name) => (fault = name));
process.on('disconnect', () => process.exit(0));
void main();
