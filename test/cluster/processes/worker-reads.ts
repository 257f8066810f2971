import type { ClusterNode } from './cluster-node';

/**
 * Returns the number of reads that these nodes' workers have served since startup, or NaN if a node does not report it.
 */
export async function countWorkerReads(nodes: readonly ClusterNode[]): Promise<number> {
  const counts = nodes.map(async ({ url }) => {
    const text = await fetch(`${url}/metrics`).then(
      (response) => response.text(),
      () => '',
    );
    return Number(/^config_guardian_read_worker_answers_total (\d+)$/m.exec(text)?.[1]);
  });
  return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0);
}
