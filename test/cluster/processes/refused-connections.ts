import type { ClusterNode } from './cluster-node';

const metricLine = /^config_guardian_peer_refused_connections_total\{reason="([^"]+)"\} (\d+)$/gm;

/** Returns the number of peer connections that the node has rejected, by reason. */
export async function refusedConnections(node: ClusterNode): Promise<Readonly<Record<string, number>>> {
  const response = await fetch(`${node.url}/metrics`);
  const text = await response.text();
  return Object.fromEntries([...text.matchAll(metricLine)].map(([, reason, count]) => [reason, Number(count)]));
}
