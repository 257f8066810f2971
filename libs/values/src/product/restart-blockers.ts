/** An unavailable instance that the restarts of its app wait for. */
interface Blocker {
  readonly reason: 'unready' | 'failed' | 'left';
}

interface AppRestarts {
  readonly state: 'restarting' | 'stopped';
  readonly blockers?: readonly Blocker[] | undefined;
}

const adviceByReason: Readonly<Record<Blocker['reason'], string>> = {
  failed: 'If an instance that failed does not come back, see its log, and restart it.',
  unready: 'If an instance does not become ready, repair or remove it.',
  left: 'An instance that has shut down in its turn is awaited for up to six minutes.',
};

/** Returns one sentence for each kind of blocker. It names no instance, because those names are untrusted text. */
export const adviseOnBlockers = ({ blockers = [] }: AppRestarts): readonly string[] => [
  ...new Set(blockers.map(({ reason }) => adviceByReason[reason])),
];

/** Returns whether the restarts have stopped, or an instance that failed is not back. */
export const hasFailedRestart = ({ state, blockers = [] }: AppRestarts): boolean =>
  state === 'stopped' || blockers.some(({ reason }) => reason === 'failed');
