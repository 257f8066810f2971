import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Agent, get } from 'node:http';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { RequestDto } from '../../changes/change-requests/input/change-request.dto';
import { printText } from '../../common/print';
import { exitWithParent } from '../app/stop-signals';
import { type Company, createCompany, type Instance, visitorEmail } from './company';
import { Narrator } from './narrator';
import { requireFreePort, startTemporaryNode } from './temporary-node';

const requestIntervalMs = 200;
const stopping = new AbortController();
const fail = (error: unknown): void => stopping.abort(error);
const print = (line: string): void => printText(process.stdout, `${line}\n`);

/** Runs until the first signal or failure, then removes everything and exits. */
export async function runDemo(port: number): Promise<never> {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT']) process.on(signal, () => stopping.abort(signal));
  process.on('uncaughtException', fail);
  if (process.env['npm_lifecycle_event']) exitWithParent();
  print('Starting the demo: a bookshop with staging, production and a running storefront.');
  const password = randomBytes(10).toString('hex');
  try {
    await requireFreePort(port);
    const node = startTemporaryNode({ port, email: visitorEmail, password }, fail);
    node.url.then((url) => openShop(url, password)).catch(fail);
    if (!stopping.signal.aborted) await once(stopping.signal, 'abort');
    await node.remove();
    if (stopping.signal.reason instanceof Error) throw stopping.signal.reason;
    print('\nStopped the demo and deleted its data.');
    process.exit(0);
  } catch (error) {
    printText(process.stderr, `The demo failed: ${(error as Error).message}\n`);
    process.exit(1);
  }
}

async function openShop(url: string, password: string): Promise<void> {
  const company = await createCompany(url, password);
  await Promise.all(company.instances.map(startInstance));
  stopping.signal.throwIfAborted();
  print(`
  Open      ${url}
  Email     ${visitorEmail}
  Password  ${password}

Approve Grace's change request. It fits the schema, but breaks the storefront.
Watch the plot: the change reaches one of ten instances, halts itself, and the instance recovers.

Press Ctrl-C to stop the demo and delete its data.
`);
  const narrator = new Narrator(url, company, print);
  for (;;) {
    await wait(2_000, undefined, { signal: stopping.signal });
    await approveVisitorRequests(company).catch((error: Error) => print(`Alan could not approve: ${error.message}`));
    await narrator.reportResults().catch((error: Error) => print(`Could not read the results: ${error.message}`));
  }
}

async function startInstance(instance: Instance): Promise<void> {
  // The SDK must not see the user's CG_OVERRIDES.
  const worker = new Worker(join(__dirname, 'storefront.js'), { workerData: instance, env: {} }).on('error', fail);
  const [port] = (await once(worker, 'message')) as [number];
  worker.on('message', print);
  sendCustomers(port);
}

/** Runs outside the instance's thread, whose SDK would count these requests as its outgoing calls. */
function sendCustomers(port: number): void {
  const customer = { host: '127.0.0.1', port, agent: new Agent({ keepAlive: true }) };
  // A connection can time out while the machine sleeps. The next request opens a new one.
  setInterval(() => get(customer, (response) => response.resume()).on('error', () => undefined), requestIntervalMs);
}

/** Production is protected, so the visitor's own changes need a second person. */
async function approveVisitorRequests({ reviewer, visitorId }: Company): Promise<void> {
  const { items } = await reviewer<{ items: RequestDto[] }>('GET', '/requests?state=open');
  for (const { id, hash, title, authors, actions } of items) {
    if (!actions.includes('approve') || !authors.some((author) => author.id === visitorId)) continue;
    await reviewer('POST', `/requests/${id}/approve`, { hash, note: 'Looks good to me.' });
    print(`Alan approved "${title}".`);
  }
}
