import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from '@swc/core';
import { dayMutants } from '../day/mutants';
import { mutants as modelMutants } from '../model/mutants';
import { accessMutants } from '../properties/access-mutants';
import { exportMutants } from '../properties/export-mutants';
import { mutants as protectionMutants } from '../properties/protection-mutants';
import { mutants as databaseMutants } from '../properties/shared-database/database-mutants';
import { fleetMutants } from './fleet/mutants';
import { type Mutant, MUTANTS } from './mutants';
import { NODE_MUTANTS } from './node/mutants';

const root = join(__dirname, '..', '..');

// Running the mutants takes minutes. These tests report immediately when a source change has outdated one.
describe.each<[string, readonly Mutant[]]>([
  ['Raft', MUTANTS],
  ['single-node', NODE_MUTANTS],
  ['fleet', fleetMutants],
  ['random day', dayMutants],
  ['model', modelMutants],
  ['protection', protectionMutants],
  ['access', accessMutants],
  ['audit export', exportMutants],
  ['shared database', databaseMutants],
])('%s mutants', (_kind, mutants) => {
  it('have unique names', () => {
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
  });

  it.each(mutants)('$name: matches the source exactly once, and leaves valid syntax', ({ file, find, replace }) => {
    const parts = readFileSync(join(root, file), 'utf8').split(find);
    expect(parts).toHaveLength(2);
    expect(replace).not.toBe(find);
    expect(() => parseSync(parts.join(replace), { syntax: 'typescript', decorators: true })).not.toThrow();
  });
});
