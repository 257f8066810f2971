import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RequestCounter } from '../../../apps/cli/src/agent/counter/request-counter';
import type { SignalTotals } from '../../../libs/client/src/signals/signal-source';
import { CountedService, createCounter } from '../../support/cli/counted-service';

interface Scenario {
  readonly command: string;
  readonly variables?: NodeJS.ProcessEnv;
  readonly paths: readonly string[];
  readonly isCounted?: boolean;
  /** Output that comes from several processes has no fixed order, and a traceback shows the counter's frames. */
  readonly comparesOutput?: boolean;
}

export async function runAndClose<T>(
  starting: Promise<CountedService>,
  test: (service: CountedService) => Promise<T>,
): Promise<T> {
  const service = await starting;
  return test(service).finally(() => service.close());
}

/** The numbers are ports and process IDs. On a busy machine, asyncio's debug mode also reports slow callbacks. */
const normalizeOutput = (text: string): string =>
  text.replaceAll(/^Executing <.* took [\d.]+ seconds\n/gm, '').replaceAll(/\d+/g, 'N');

/** Runs a server without and with the counter, sends it requests and then SIGTERM, and returns the counts. */
export async function expectSameBehavior(scenario: Scenario): Promise<SignalTotals | undefined> {
  const { command, variables, paths, isCounted = true, comparesOutput = false } = scenario;
  const observe = (counter?: RequestCounter) =>
    runAndClose(CountedService.run(command, counter, variables), async (service) => {
      await service.waitUntilUp();
      const responses = await service.request(...paths);
      if (counter && isCounted) await service.waitForCounts(paths.length);
      const exit = await (comparesOutput ? service.end('SIGTERM') : service.stop());
      const output = comparesOutput && [service.out, service.err].map(normalizeOutput);
      return { behavior: { responses, exit, output }, totals: counter?.counts.read() };
    });
  const plain = await observe();
  const counted = await observe(createCounter());
  expect(counted.behavior).toEqual(plain.behavior);
  return counted.totals;
}

/** Listens like an agent that has been stopped. `close` ends it as a kill does, and returns the connection count. */
export async function listenWithoutReading(): Promise<{ readonly path: string; close(): number }> {
  const path = join(tmpdir(), `stopped-agent-${process.pid}.sock`);
  const connections: Socket[] = [];
  const server = createServer({ pauseOnConnect: true }, (connection) => void connections.push(connection));
  await once(server.listen(path), 'listening');
  const close = (): number => {
    server.close();
    for (const connection of connections) connection.destroy();
    return connections.length;
  };
  return { path, close };
}
