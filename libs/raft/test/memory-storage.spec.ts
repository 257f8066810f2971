import { type Configuration, MemoryStorage } from '@config-guardian/raft';
import { logStorageContract } from './log-storage.contract';

logStorageContract('memory', (initialConfiguration: Configuration) => {
  const storage = new MemoryStorage(initialConfiguration);
  const compactAt = (index: number) => {
    storage.keepSnapshot({
      index,
      term: storage.term(index)!,
      configuration: initialConfiguration,
      data: new Uint8Array(0),
    });
    storage.compact(index);
  };
  return Object.assign(storage, { compactAt });
});

it('rejects a gap in the log', () => {
  const storage = new MemoryStorage();
  expect(() => storage.append([{ type: 'no-op', index: 2, term: 1 }])).toThrow('gap');
});
