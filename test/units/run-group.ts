import { filesIn, runTogether } from '../support/run-together';

const server = 'apps/server/src';
/** Groups that take about the same time to run. Specs that are in no group belong to `others`. */
const groups = {
  clients: ['libs/client', 'libs/nestjs', 'libs/openfeature', 'test/cluster', 'test/load', 'test/released'],
  configs: [`${server}/configs`, `${server}/schemas`],
  consensus: [`${server}/cluster`, `${server}/consensus`, 'test/properties'],
  forms: ['apps/console'],
  log: ['libs/raft-node'],
  /** Specs that use files, threads, TLS and the network. */
  machine: [`${server}/common`, `${server}/database`, `${server}/redis`, `${server}/webhooks`],
  raft: ['libs/raft/', 'test/sim'],
  read: [`${server}/read`],
};
const everywhere = [
  'apps',
  'libs',
  ...['cluster', 'golden', 'load', 'properties', 'released', 'sim', 'support'].map((name) => `test/${name}`),
];
/** These change or destroy state that other specs would share, so the `units` project runs them separately. */
const alone = ['test/golden/grown-state.spec.ts', `${server}/configs/schema-changes-under-load.spec.ts`];

/** Runs the specs that the pre-commit hook lists: those next to the changed files. */
export function runNamed(specs: readonly string[]): void {
  const sociable = specs.filter((name) => !alone.includes(name));
  runTogether(sociable.length > 0 ? sociable : specs);
}

export function runGroup(group: keyof typeof groups | 'others'): void {
  const specs = filesIn(everywhere, '.spec.ts').filter(
    (name) => !name.endsWith('.integration.spec.ts') && !alone.includes(name),
  );
  const isIn = (folders: readonly string[]) => (name: string) => folders.some((folder) => name.startsWith(folder));
  const inAGroup = isIn(Object.values(groups).flat());
  runTogether(specs.filter(group === 'others' ? (name) => !inAGroup(name) : isIn(groups[group])));
}
