// A small service that uses the SDK if it is given a library. It sends its parent a description of the process, and
// then ends in the way that the parent asks for.
const { once } = require('node:events');
const { readFileSync } = require('node:fs');
const http = require('node:http');

const { library, options } = JSON.parse(process.argv[2]);

const moduleNames = 'child_process dns events fs fs/promises http http2 https module net stream timers tls'.split(' ');

/** The objects that libraries patch: globals, built-in modules, their classes, and the prototypes of those. */
function listSharedObjects() {
  const roots = moduleNames.map((name) => [name, require(`node:${name}`)]);
  roots.push(['globalThis', globalThis], ['process', process], ['console', console], ['JSON', JSON]);
  const classes = roots.flatMap(([rootName, root]) =>
    Object.entries(Object.getOwnPropertyDescriptors(root))
      .filter(([, { value }]) => typeof value === 'function' && value.prototype)
      .flatMap(([name, { value }]) => [
        [`${rootName}.${name}`, value],
        [`${rootName}.${name}.prototype`, value.prototype],
      ]),
  );
  return [...roots, ...classes, ['env', process.env]];
}

function snapshot(objects) {
  const properties = objects.flatMap(([objectName, object]) =>
    Reflect.ownKeys(object).map((key) => {
      const { value, get } = Object.getOwnPropertyDescriptor(object, key);
      return [`${objectName}.${String(key)}`, get ?? value];
    }),
  );
  return new Map(properties);
}

const endings = {
  return() {},
  exit: () => process.exit(3),
  exitNormally: () => process.exit(0),
  setExitCode: () => void (process.exitCode = 4),
  throw: () => setImmediate(() => JSON.parse('')),
  reject: () => void Promise.reject(new Error('unhandled')),
  handleSignal() {
    process.once('SIGTERM', () => process.exit(143));
    endings.SIGTERM();
  },
  SIGTERM: () => raise('SIGTERM'),
  SIGINT: () => raise('SIGINT'),
  SIGHUP: () => raise('SIGHUP'),
};

function raise(signal) {
  setTimeout(() => process.exit(99), 20_000);
  process.kill(process.pid, signal);
}

async function serveOneRequest() {
  const server = http.createServer((_request, response) => response.end()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const [response] = await once(http.get({ host: '127.0.0.1', port: server.address().port, agent: false }), 'response');
  await once(response.resume(), 'end');
  server.close();
}

async function main() {
  // Node defines some globals on their first use.
  await serveOneRequest();
  void [performance, AbortController, AbortSignal];
  const objects = listSharedObjects();
  const before = snapshot(objects);
  if (library) (await require(library).connect(options)).get('app');
  await serveOneRequest();
  const after = snapshot(objects);
  const names = new Set([...before.keys(), ...after.keys()]);
  const status = process.platform === 'linux' ? readFileSync('/proc/self/status', 'utf8') : '';
  process.send({
    // The count of listeners changes with those that are listed below.
    patched: [...names].filter(
      (name) => !Object.is(before.get(name), after.get(name)) && name !== 'process._eventsCount',
    ),
    listeners: process.eventNames().flatMap((name) => process.listeners(name).map(() => String(name))),
    signalMasks: status.match(/^Sig(Blk|Ign|Cgt):.*$/gm),
  });
  const [ending] = await once(process, 'message');
  endings[ending]();
}

void main();
