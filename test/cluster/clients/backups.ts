import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';

export interface Taken {
  readonly bytes: Buffer;
  readonly index: number;
  readonly stateHash: string;
}

export interface Restored {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

export async function backupOf({ admin }: ClusterOfProcesses, node: ClusterNode): Promise<Taken> {
  const answer = await fetch(`${node.url}/v1/cluster/backup`, { headers: admin.authorization });
  if (answer.status !== 200) throw new Error(`backup failed: ${answer.status} ${await answer.text()}`);
  const bytes = Buffer.from(await answer.arrayBuffer());
  const header = (name: string): string => answer.headers.get(name) ?? '';
  return { bytes, index: Number(header('x-config-index')), stateHash: header('x-state-hash') };
}

export async function restoreOn({ admin }: ClusterOfProcesses, node: ClusterNode, bytes: Buffer): Promise<Restored> {
  const answer = await fetch(`${node.url}/v1/cluster/restore`, {
    method: 'POST',
    headers: { ...admin.authorization, 'content-type': 'application/gzip' },
    body: new Uint8Array(bytes),
  });
  return { status: answer.status, body: (await answer.json()) as Restored['body'] };
}
