import { createHash } from 'node:crypto';
import { historyTables } from '../../../apps/server/src/storage/consensus/snapshots/read-history';
import { toLine, rowTexts } from '../../../apps/server/src/storage/consensus/snapshots/snapshot-lines';
import { encodeManifest } from '../../../libs/raft-node/src/driver/snapshots/manifest';
import {
  type ChunkRequest,
  encodePart,
  type HistoryRequest,
} from '../../../libs/raft-node/src/driver/snapshots/snapshot-protocol';
import { PeerError } from '../../../libs/raft-node/src/transport/transport';
import type { Random } from '../random';
import type { ReferenceModel } from './reference-model';

export interface OfferedSnapshot {
  readonly id: string;
  readonly index: number;
  readonly current: Buffer;
  /** The payload of the Raft snapshot message. */
  readonly data: Buffer;
}

const emptyBody = new Uint8Array(0);

/**
 * The snapshot that the leader offers to the node. It is built from the committed entries, in the same file format as a
 * real node's.
 */
export class SnapshotOffer {
  current: OfferedSnapshot | undefined;
  private count = 0;
  private readonly historyTables: readonly string[];
  private readonly otherTables: readonly string[];

  constructor(
    private readonly model: ReferenceModel,
    private readonly random: Random,
  ) {
    this.historyTables = historyTables(model.tables).map(({ name }) => name);
    this.otherTables = model.tables.map(({ name }) => name).filter((name) => !this.historyTables.includes(name));
  }

  create(index: number): OfferedSnapshot {
    const { position } = this.model.at(index)!;
    const rows = this.model.rowsAt(index);
    const text = this.otherTables.flatMap((name) => [...rowTexts(name, [...rows.get(name)!.values()])]);
    const current = Buffer.from(toLine({ format: 1, ...position }) + text.join(''));
    const id = (this.count += 1).toString(16).padStart(16, '0');
    const sha256 = createHash('sha256').update(current).digest('hex');
    const data = encodeManifest({ id, nodeId: 'l', files: [{ name: 'current', size: current.length, sha256 }] });
    return (this.current = { id, index, current, data });
  }

  withdraw(): void {
    this.current = undefined;
  }

  serve(method: string, body: Uint8Array): Uint8Array {
    const request = JSON.parse(Buffer.from(body).toString()) as ChunkRequest & HistoryRequest;
    const offered = this.current;
    if (offered?.id !== request.id) {
      if (method === 'snapshot/chunk' || method === 'snapshot/history') throw new PeerError('snapshot-gone', 'gone');
      return emptyBody;
    }
    switch (method) {
      case 'snapshot/chunk':
        return encodePart(offered.current.subarray(request.offset, request.offset + this.random.between(500, 20_000)));
      case 'snapshot/history':
        return this.history(offered.index, request);
      case 'snapshot/done':
        this.withdraw();
        return emptyBody;
      default:
        return emptyBody;
    }
  }

  private history(upTo: number, { after, cursor }: HistoryRequest): Uint8Array {
    const table = cursor ?? this.historyTables[0]!;
    const rows = [...this.model.rowsAt(upTo).get(table)!.values()].filter((row) => {
      const { index, modIndex } = row as { readonly index?: number; readonly modIndex?: number };
      return (index ?? modIndex ?? 0) > after;
    });
    const next = this.historyTables[this.historyTables.indexOf(table) + 1] ?? null;
    return encodePart(Buffer.from([...rowTexts(table, rows)].join('')), next);
  }
}
