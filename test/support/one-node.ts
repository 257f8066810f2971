import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { World } from './world';
import { aWorld } from './world';

let settings: Readonly<Record<string, string>> = {};
let starting: Promise<World> | undefined;

/**
 * The node shared by suites that run together. Each suite creates its own projects and users, and leaves the node
 * running.
 */
export const sharedWorld = (): Promise<World> => (starting ??= aWorld(settings));

/**
 * Runs all suites of a folder in one module registry. Loading the application and starting a node for each suite would
 * take longer than most of their tests.
 */
export function runSuites(directory: string, variables: Readonly<Record<string, string>> = {}): void {
  settings = variables;
  afterAll(async () => (await starting)?.close());
  const suites = readdirSync(directory).filter((name) => name.endsWith('.suite.ts'));
  describe.each(suites)('%s', (suite) => void jest.requireActual(join(directory, suite)));
}
