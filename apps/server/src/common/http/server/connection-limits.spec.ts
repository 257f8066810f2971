import { connectionLimitsOf } from './connection-limits';

describe('the connection limit', () => {
  it.each([
    ['is the configured maximum', 1, 1_000_000, 20_000],
    ['is divided among the processes', 3, 1_000_000, 6_667],
    ['reserves file descriptors for the node', 1, 1_024, 768],
    ['is half of a very low file limit', 1, 100, 50],
    ['is the configured maximum when the file limit is unknown', 1, Infinity, 20_000],
  ])('%s', (_label, processes, files, expected) => {
    expect(connectionLimitsOf({ maxConnections: 20_000, maxConnectionsPerAddress: null }, processes, files).max).toBe(
      expected,
    );
  });
});
