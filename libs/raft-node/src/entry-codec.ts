import { checkEntry, type Configuration, type Entry } from '@config-guardian/raft';
import type { LogEntry } from './wal/record';

export function toLogEntry(entry: Entry): LogEntry {
  const { index, term } = entry;
  switch (entry.type) {
    case 'command':
      return { index, term, kind: 'command', data: entry.data };
    case 'no-op':
      return { index, term, kind: 'no-op', data: noData };
    case 'configuration':
      return { index, term, kind: 'configuration', data: encodeConfiguration(entry.configuration) };
    default:
      return entry satisfies never;
  }
}

export function fromLogEntry({ index, term, kind, data }: LogEntry): Entry {
  switch (kind) {
    case 'command':
      return { type: 'command', index, term, data };
    case 'no-op':
      return { type: 'no-op', index, term };
    case 'configuration': {
      const configuration: unknown = JSON.parse(Buffer.from(data).toString());
      return checkEntry({ type: 'configuration', index, term, configuration });
    }
    default:
      return kind satisfies never;
  }
}

export function encodeConfiguration(configuration: Configuration): Buffer {
  return Buffer.from(JSON.stringify(configuration));
}

const noData = new Uint8Array(0);
