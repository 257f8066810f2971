// Measures one round of reads for each line of input. Usage: probe.cjs SDK URL KEY…
const { createInterface } = require('node:readline');

const [sdk, url, ...keys] = process.argv.slice(2);
const roundNs = 200e6;
const passesPerBatch = 1_000;

function cpuNs() {
  const { user, system } = process.cpuUsage();
  return (user + system) * 1_000;
}

function readAll(config) {
  for (const key of keys) if (config.get(key).port === undefined) throw new Error(`${key} has no value`);
}

function measure(config) {
  const startedAt = cpuNs();
  let count = 0;
  while (cpuNs() - startedAt < roundNs) {
    for (let pass = 0; pass < passesPerBatch; pass += 1) readAll(config);
    count += passesPerBatch * keys.length;
  }
  return { ns: (cpuNs() - startedAt) / count };
}

async function main() {
  const config = await require(sdk).connect({ urls: url, apiKey: 'cfg_bench', app: 'bench', waitMs: 60_000 });
  createInterface({ input: process.stdin }).on('line', () => console.log(JSON.stringify(measure(config))));
}

void main();
