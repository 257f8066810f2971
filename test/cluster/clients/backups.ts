import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';

export interface Backup {
  readonly bytes: Buffer;
  readonly index: number;
  readonly stateHash: string;
}

export interface RestoreResult {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

export async function takeBackup({ admin }: ClusterOfProcesses, node: ClusterNode): Promise<Backup> {
  const response = await fetch(`${node.url}/v1/cluster/backup`, { headers: admin.authorization });
  if (response.status !== 200) throw new Error(`backup failed: ${response.status} ${await response.text()}`);
  const bytes = Buffer.from(await response.arrayBuffer());
  const header = (name: string): string => response.headers.get(name) ?? '';
  return { bytes, index: Number(header('x-config-index')), stateHash: header('x-state-hash') };
}

export async function restoreBackup(
  { admin }: ClusterOfProcesses,
  node: ClusterNode,
  bytes: Buffer,
  query = '',
): Promise<RestoreResult> {
  const response = await fetch(`${node.url}/v1/cluster/restore${query}`, {
    method: 'POST',
    headers: { ...admin.authorization, 'content-type': 'application/gzip' },
    body: new Uint8Array(bytes),
  });
  return { status: response.status, body: (await response.json()) as RestoreResult['body'] };
}
