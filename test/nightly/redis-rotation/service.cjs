// A service that counts visits in Redis. It has no code for rollouts: with a wrong password, its requests just fail.
const { createServer } = require('node:http');
const { Redis } = require('ioredis');

const { CLIENT_LIBRARY, CG_URL, CG_API_KEY, INSTANCE, PORT } = process.env;
const { connect } = require(CLIENT_LIBRARY);

const connections = new Map();

function connectionFor({ port, password }) {
  if (!connections.has(password)) {
    const redis = new Redis({ host: '127.0.0.1', port, username: 'shop', password, retryStrategy: () => null });
    // The commands report the error too.
    redis.on('error', () => undefined);
    connections.set(password, redis);
  }
  return connections.get(password);
}

async function main() {
  const config = await connect({ urls: CG_URL, apiKey: CG_API_KEY, app: 'shop', instance: INSTANCE, waitMs: 60_000 });
  createServer((_request, response) => {
    const settings = config.get('cache');
    connectionFor(settings)
      .incr('visits')
      .then(
        () => response.writeHead(200).end(settings.password),
        () => response.writeHead(500).end(settings.password),
      );
  }).listen(Number(PORT), '127.0.0.1', () => process.stdout.write('listening\n'));
}

void main();
