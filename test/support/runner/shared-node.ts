import { runGroup } from './run-group';
import { aWorld, type World } from '../node/world';

let settings: Readonly<Record<string, string>> = {};
let worldPromise: Promise<World> | undefined;

/** The node that the tests of a group share. Each test creates its own projects and users, and leaves the node running. */
export const sharedWorld = (): Promise<World> => (worldPromise ??= aWorld(settings));

/** Runs the tests in the folder that is named like the entry file, against one node with these variables. */
export function runOnSharedNode(entry: string, variables: Readonly<Record<string, string>> = {}): void {
  settings = variables;
  afterAll(async () => (await worldPromise)?.close());
  runGroup(entry);
}
