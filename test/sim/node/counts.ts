/** The faults and activities that are counted. A run with many seeds must cover each of them. */
export const NODE_COUNTS = [
  'kill',
  'power-loss',
  'database-crash',
  'commits-lost',
  'writes-lost',
  'connections-cut',
  'late-commits',
  'hang',
  'refused-statements',
  'disk-errors',
  'messages-lost',
  'leader-changes',
  'proposals',
  'acknowledged',
  'commits',
  'synchronous commits',
  'written again',
  'installs begun',
  'installs',
  'installs undone',
  'installs finished at boot',
  'log compactions',
  'boots',
  'boots interrupted',
  'flushes awaited',
  'rows compared',
  'changesets seen',
  'refused: old log',
  'refused: old database',
  'refused: foreign database',
  'refused: changed row',
] as const;
export type NodeCount = (typeof NODE_COUNTS)[number];
export type NodeCounts = Record<NodeCount, number>;

export const emptyNodeCounts = (): NodeCounts => Object.fromEntries(NODE_COUNTS.map((name) => [name, 0])) as NodeCounts;
