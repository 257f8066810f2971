// Measures one Node SDK for flags.bench.ts.
const { createRequire } = require('node:module');

const [ourPackage, packagesFolder, sdk, url] = process.argv.slice(2);
const load = createRequire(`${packagesFolder}/package.json`);
const ids = Array.from({ length: 10_000 }, (_, n) => `user-${n}@example.com`);

const starters = {
  async guardian() {
    const config = await load(ourPackage).connect({ urls: url, apiKey: 'cfg_bench', app: 'bench' });
    return (id) => config.isEnabled('flags/new-checkout', id);
  },
  async unleash() {
    const { startUnleash, InMemStorageProvider } = load('unleash-client');
    const storageProvider = new InMemStorageProvider();
    const client = await startUnleash({ url: `${url}/api`, appName: 'bench', disableMetrics: true, storageProvider });
    return (userId) => client.isEnabled('new-checkout', { userId });
  },
  async launchdarkly() {
    const { init, basicLogger } = load('@launchdarkly/node-server-sdk');
    const client = init('sdk-bench', {
      baseUri: url,
      streamUri: url,
      eventsUri: url,
      stream: false,
      sendEvents: false,
      diagnosticOptOut: true,
      logger: basicLogger({ level: 'error' }),
    });
    await client.waitForInitialization({ timeout: 30 });
    return (key) => client.variation('new-checkout', { kind: 'user', key }, false);
  },
};

async function measure(isEnabled, rounds) {
  const before = process.cpuUsage();
  let onCount = 0;
  for (let round = 0; round < rounds; round += 1)
    for (const id of ids) {
      const result = isEnabled(id);
      if (result instanceof Promise ? await result : result) onCount += 1;
    }
  const { user, system } = process.cpuUsage(before);
  const count = rounds * ids.length;
  return `${((user + system) * 1_000) / count} ${onCount / count}`;
}

async function main() {
  // Some clients do not keep the process alive while they start.
  setInterval(() => undefined, 1_000);
  const isEnabled = await starters[sdk]();
  await measure(isEnabled, 5);
  process.stdout.write(await measure(isEnabled, 20), () => process.exit(0));
}

void main();
