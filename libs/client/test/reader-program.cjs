// Reads a value, sends it to the parent process, and then ends in the way that the parent asks for.
const dns = require('node:dns');
const { once } = require('node:events');

const { library, options, addresses, clients = 1 } = JSON.parse(process.argv[2]);

if (addresses) {
  const results = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }));
  dns.lookup = (_name, { all }, callback) =>
    process.nextTick(() => (all ? callback(null, results) : callback(null, results[0].address, results[0].family)));
}

const endings = {
  return() {},
  exit: (_config, code) => process.exit(code),
  throw() {
    throw new Error('crashed');
  },
  throwAndLog() {
    process.on('uncaughtException', console.error);
    setImmediate(endings.throw);
  },
  throwAndClose(config, code) {
    process.on('uncaughtException', () => void config.close().then(() => process.exit(code)));
    setImmediate(endings.throw);
  },
  closeAndExit(config) {
    void config.close();
    process.exit(0);
  },
  async awaitCloseAndExit(config) {
    await config.close();
    process.exit(0);
  },
  reject: (config) => config.reject('app', 'bad'),
  rejectAndExit(config) {
    config.reject('app', 'bad');
    process.exit(0);
  },
  rejectCloseAndExit(config) {
    config.reject('app', 'bad');
    endings.closeAndExit(config);
  },
  async awaitChange(config) {
    const timer = setTimeout(() => process.exit(1), 60_000);
    config.on('app', () => clearTimeout(timer));
    process.send('listening');
  },
  // AWS Lambda waits for `beforeExit` after a callback handler, and then runs the next invocation.
  async resume(config) {
    config.on('app', ({ after }) => process.exit(after));
    await once(process, 'beforeExit');
    setTimeout(() => process.exit(1), 20_000);
    process.send('resumed');
  },
};

async function main() {
  const connect = () => require(library).connect({ apiKey: 'cfg_test', app: 'reader', waitMs: 60_000, ...options });
  const [config] = await Promise.all(Array.from({ length: clients }, connect));
  process.send(config.get('app'));
  // The IPC channel keeps this process alive only until the message arrives.
  const [{ ending, code }] = await once(process, 'message');
  await endings[ending](config, code);
}

void main();
