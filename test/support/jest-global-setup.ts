import { transform } from '@swc/core';
import type { Config } from 'jest';
import { useTestServer } from './postgres-server';

/** Starts one PostgreSQL for all workers. Each suite creates its own database in it. */
export default async function setUp({ collectCoverage }: Pick<Config, 'collectCoverage'> = {}): Promise<void> {
  // oxlint-disable-next-line react/rules-of-hooks -- `useTestServer` sets up PostgreSQL; it is not a React hook.
  await Promise.all([useTestServer(), collectCoverage && compileCoveragePlugin()]);
}

/**
 * The coverage plugin takes four seconds to compile, and swc caches the result in `.swc`. Without this, every worker
 * would compile it.
 */
async function compileCoveragePlugin(): Promise<void> {
  await transform('', { swcrc: false, jsc: { experimental: { plugins: [['swc-plugin-coverage-instrument', {}]] } } });
}
