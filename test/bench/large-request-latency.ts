import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentShapes } from '../support/limits/large-contents';
import { oversizedBodiesFor, largeRequests, pathOf } from '../support/limits/large-requests';
import { createLargeState } from '../support/limits/large-state';
import { RawClient } from '../support/limits/raw-client';
import { parse } from 'yaml';
import { NodeProcess } from '../support/node/node-process';
import { HealthProbe } from './health-probe';
import { password } from './http-target';

/** Half the default election timeout. */
const maxWaitMs = 500;

/**
 * Sends the requests from limits.nightly-spec.ts at full size. Their contents are large in two dimensions at once, such as
 * many values under a long field name. Yields one row per content shape, and fails the run if /health is blocked for
 * too long.
 */
export async function* measureLargeRequests(
  directory: string,
  variables: Readonly<Record<string, string>>,
  filter: string,
): AsyncGenerator<readonly string[], void> {
  const { paths } = parse(readFileSync(join(process.cwd(), 'openapi', 'openapi.yaml'), 'utf8')) as {
    readonly paths: Readonly<Record<string, Readonly<Record<string, { readonly operationId: string }>>>>;
  };
  const routes = new Map(
    Object.entries(paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, { operationId }]) => [operationId, { method: method.toUpperCase(), path }]),
    ),
  );
  const limits = { NODE_OPTIONS: '--max-old-space-size=512', SECRETS_KEYS: `bench:${'k'.repeat(32)}` };
  for (const [index, [shapeName, shape]] of Object.entries(contentShapes).entries()) {
    const name = `two dimensions: ${shapeName}`;
    if (!name.includes(filter)) continue;
    const node = await NodeProcess.on(join(directory, `shape-${index}`), { ...variables, ...limits });
    await node.start();
    try {
      const client = await RawClient.logIn(node.url, password);
      const state = await createLargeState(client, shape, { nameLength: 30_000, fill: 1 });
      const floods = oversizedBodiesFor(['title', 'items', 'authors'], state).map(
        (body) => ['openRequest', { body: body() }] as const,
      );
      const inputs = Object.entries(largeRequests).flatMap(([id, generate]) =>
        generate(state).map((input) => [id, input] as const),
      );
      const health = await HealthProbe.of(node);
      const startedAt = performance.now();
      let slowest = { ms: 0, operationId: '' };
      for (const [operationId, input] of [...floods, ...inputs]) {
        const route = routes.get(operationId);
        if (!route) throw new Error(`openapi.yaml has no operation ${operationId}`);
        const ms = await health.maxLatencyDuring(() =>
          client.send({ ...input, ...route, path: pathOf(route.path, state, input) }),
        );
        if (ms > maxWaitMs) {
          process.stderr.write(`  ${operationId}: ${ms.toFixed(0)} ms\n`);
          process.exitCode = 1;
        }
        if (ms > slowest.ms) slowest = { ms, operationId };
      }
      await health.close();
      yield [
        `${name} (${slowest.operationId})`,
        ((performance.now() - startedAt) / 1000).toFixed(1),
        slowest.ms.toFixed(0),
      ];
    } finally {
      await node.stop();
    }
  }
}
