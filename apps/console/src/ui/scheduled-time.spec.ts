import { localTimeZone, formatInAuthorZone, localizeTimestamps } from './scheduled-time';

describe('a scheduled time', () => {
  const time = '2026-01-31T08:00:00.000Z';

  it("is also shown in the author's time zone if that differs", () => {
    expect(formatInAuthorZone(time, localTimeZone())).toBeUndefined();
    expect(formatInAuthorZone(time, null)).toBeUndefined();
    expect(formatInAuthorZone(time, 'Pacific/Kiritimati')).toMatch(/22:00 in Pacific\/Kiritimati$/);
  });

  it("is converted to local time inside the node's messages", () => {
    expect(localizeTimestamps(`It waits until ${time}.`)).toMatch(/^It waits until [^TZ]*2026[^TZ]*\.$/);
  });
});
