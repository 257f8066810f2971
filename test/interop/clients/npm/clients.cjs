// Usage: clients.cjs spring|consul URL [PASSWORD]. Each client prints what it reads as lines of JSON.
const { setTimeout: wait } = require('node:timers/promises');
const springClient = require('cloud-config-client');
const Consul = require('consul');

const report = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);

async function pollSpring(endpoint, pass) {
  for (;;) {
    const auth = { user: 'orders', pass };
    const config = await springClient.load({ endpoint, name: 'orders', profiles: ['docker', 'eu'], auth });
    report({ shop: config.toObject().shop });
    await wait(500);
  }
}

function watchConsul(url) {
  const { hostname, port } = new URL(url);
  const consul = new Consul({ host: hostname, port });
  const { kv } = consul;
  consul.watch({ method: kv.get, options: { key: 'checkout/', recurse: true } }).on('change', async (pairs) => {
    report({
      tree: Object.fromEntries(pairs.map(({ Key, Value }) => [Key, Value])),
      keys: await kv.keys({ key: 'checkout/', separator: '/' }),
      currency: (await kv.get('checkout/currency')).Value,
      missing: (await kv.get('checkout/missing')) ?? null,
    });
  });
}

const [name, ...args] = process.argv.slice(2);
void { spring: pollSpring, consul: watchConsul }[name](...args);
