import * as fc from 'fast-check';
import { parseRfc3339 } from './rfc3339';

const parseToIso = (text: string): string | undefined => {
  const time = parseRfc3339(text);
  return time && new Date(time.epochMs).toISOString();
};

describe('parseRfc3339', () => {
  it.each([
    ['2026-01-31T12:00:00Z', '2026-01-31T12:00:00.000Z'],
    ['2026-01-31t12:00:00.5z', '2026-01-31T12:00:00.500Z'],
    ['2026-01-31T12:00:00+02:00', '2026-01-31T10:00:00.000Z'],
    ['2026-01-31T12:00:00-05:30', '2026-01-31T17:30:00.000Z'],
    ['2024-02-29T23:59:59.999-00:00', '2024-02-29T23:59:59.999Z'],
    ['0099-03-01T00:00:00Z', '0099-03-01T00:00:00.000Z'],
  ])('parses %s', (text, expected) => expect(parseToIso(text)).toBe(expected));

  it('returns sub-millisecond precision separately', () => {
    expect(parseRfc3339('1970-01-01T00:00:00.123456789Z')).toEqual({ epochMs: 123, nanoseconds: 456_789 });
  });

  it.each([
    '2026-01-31',
    '2026-01-31T12:00Z',
    '2026-01-31T12:00:00',
    '2026-01-31 12:00:00Z',
    '2026-01-31T12:00:00+0200',
    '2026-01-31T12:00:00 02:00',
    '2026-01-31T12:00:00.Z',
    '2026-02-29T00:00:00Z',
    '2026-02-00T00:00:00Z',
    '2026-13-01T00:00:00Z',
    '2026-00-01T00:00:00Z',
    '2026-01-32T00:00:00Z',
    '2026-01-31T24:00:00Z',
    '2026-01-31T12:60:00Z',
    '2026-12-31T23:59:60Z',
    '2026-01-31T12:00:00+24:00',
    '2026-01-31T12:00:00+00:60',
    '+02026-01-31T12:00:00Z',
    '2026-01-31T12:00:00Z ',
    'now',
    '',
  ])('rejects %j', (text) => expect(parseRfc3339(text)).toBeUndefined());

  it('agrees with Date.toISOString for every offset', async () => {
    const dates = fc.date({
      min: new Date('0000-01-01T00:00:00Z'),
      max: new Date('9999-12-31T23:59:59.999Z'),
      noInvalidDate: true,
    });
    await fc.assert(
      fc.property(dates, fc.integer({ min: -1439, max: 1439 }), (time, offset) => {
        const sign = offset < 0 ? '-' : '+';
        const [hours, minutes] = [Math.floor(Math.abs(offset) / 60), Math.abs(offset) % 60].map((n) =>
          String(n).padStart(2, '0'),
        );
        const text = `${time.toISOString().slice(0, -1)}${sign}${hours}:${minutes}`;
        expect(parseRfc3339(text)?.epochMs).toBe(time.getTime() - offset * 60_000);
      }),
    );
  });
});
