import { aLogger } from '../../../../../test/support/delivery/key-usage';
import {
  ApiKeyLog,
  type LoggedApiKey,
  maxAddressesOfAllKeys,
  maxAddressesPerKey,
  reservedAddressesPerKey,
} from './api-key-log';

const noon = '2026-06-01T12:00:00.000Z';
const hourMs = 3_600_000;
const aKey = (apiKeyName: string): LoggedApiKey => ({ projectId: 'shop', apiKeyName, apiKeyHint: 'hint' });
const [orders, billing] = [aKey('orders'), aKey('billing')];

beforeEach(() => jest.useFakeTimers({ now: new Date(noon) }));
afterEach(() => jest.useRealTimers());

function aLog() {
  const { logger, lines } = aLogger();
  const log = new ApiKeyLog(logger);
  const use = (key: LoggedApiKey, address: string, count = 1): void => log.record(key, address, Date.now(), count);
  const flood = (key: LoggedApiKey, addressCount: number): void => {
    const nowMs = Date.now();
    for (let n = 0; n < addressCount; n++) log.record(key, `10.${n >> 16}.${(n >> 8) & 255}.${n & 255}`, nowMs, 1);
  };
  return { log, lines, use, flood, warnings: () => lines.filter(({ level }) => level === 'warn') };
}

it('logs each key and address once an hour', () => {
  const { lines, use } = aLog();
  use(orders, '192.0.2.1');
  use(orders, '192.0.2.2');
  use(billing, '192.0.2.1');
  jest.setSystemTime(Date.now() + hourMs - 1);
  use(orders, '192.0.2.1');
  expect(lines).toEqual([
    { level: 'info', ...orders, address: '192.0.2.1', msg: 'API key used' },
    { level: 'info', ...orders, address: '192.0.2.2', msg: 'API key used' },
    { level: 'info', ...billing, address: '192.0.2.1', msg: 'API key used' },
  ]);
  jest.setSystemTime(Date.now() + 1);
  use(orders, '192.0.2.1');
  expect(lines).toHaveLength(4);
});

it.each([
  ['192.0.2.1', ['::ffff:192.0.2.1', '192.0.2.1:50123', '192.0.2.1:50124', '192.0.2.1']],
  ['2001:db8::1', ['[2001:db8::1]:50123', '2001:db8::1%cfg_secret', '2001:db8::1']],
  ['unknown', ['cfg_secret', '::ffff:cfg_secret', '[cfg_secret]', '']],
])('logs only the address %s for %j', (address, spellings) => {
  const { lines, use } = aLog();
  for (const spelling of spellings) use(orders, spelling);
  expect(lines).toMatchObject([{ address }]);
});

it('limits the lines for 100,000 addresses, and reports what it omitted even if no request follows', () => {
  const { lines, use, flood, warnings } = aLog();
  flood(orders, 100_000);
  use(orders, '10.0.0.0');
  use(orders, '10.0.0.0:50123');
  use(orders, '192.0.2.1', 5);
  expect(lines).toHaveLength(maxAddressesPerKey + 1);
  const summary = { ...orders, loggedAddresses: maxAddressesPerKey };
  expect(warnings()).toMatchObject([summary]);
  jest.advanceTimersByTime(2 * hourMs);
  expect(warnings()).toMatchObject([summary, { ...summary, hour: noon, omittedRequests: 90_005 }]);
  use(orders, '192.0.2.1');
  expect(lines.at(-1)).toMatchObject({ address: '192.0.2.1' });
});

it('limits the lines of all keys, but still logs a key that comes after the floods', () => {
  const { log, lines, flood, warnings } = aLog();
  for (let n = 0; n < maxAddressesOfAllKeys / maxAddressesPerKey; n++) flood(aKey(`flood-${n}`), maxAddressesPerKey);
  flood(billing, reservedAddressesPerKey + 3);
  expect(lines).toHaveLength(maxAddressesOfAllKeys + reservedAddressesPerKey + 1);
  log.onModuleDestroy();
  expect(warnings().at(-1)).toMatchObject({ ...billing, loggedAddresses: reservedAddressesPerKey, omittedRequests: 3 });
});
