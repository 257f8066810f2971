// One instance of the demo's service. It has no code for rollouts: the SDK counts its failed responses. Each instance
// runs in its own thread, because the clients of one thread share those counts.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { connect } from '../../../../../libs/client/src/index';
import type { Configs, Instance } from './company';

const dayMs = 86_400_000;

async function serve({ url, apiKey, name }: Instance): Promise<void> {
  const config = await connect<Configs>({ urls: url, apiKey, app: 'storefront', instance: name, waitMs: 60_000 });

  function renderPage(): string {
    const { locale, currency, deliveryDays } = config.get('checkout');
    return JSON.stringify({
      price: (12.99).toLocaleString(locale, { style: 'currency', currency }),
      delivery: new Date(Date.now() + deliveryDays * dayMs).toLocaleDateString(locale),
      // A rollout waits until its config has been read, and the visitor may change any of them.
      settings: config.keys().map((key) => config.get(key)),
    });
  }

  let lastOutcome = '200';
  const server = createServer((_request, response) => {
    let outcome = '200';
    try {
      response.end(renderPage());
    } catch (error) {
      outcome = `500 (${String(error)})`;
      response.writeHead(500).end();
    }
    if (outcome !== lastOutcome) parentPort?.postMessage(`${name} now responds with ${outcome}.`);
    lastOutcome = outcome;
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  parentPort?.postMessage(port);
}

void serve(workerData as Instance);
