import { ownTimeZone, timeThere, withOwnTimes } from './moment';

describe('a scheduled time', () => {
  const time = '2026-01-31T08:00:00.000Z';

  it("is also shown in the author's time zone if that differs", () => {
    expect(timeThere(time, ownTimeZone())).toBeUndefined();
    expect(timeThere(time, null)).toBeUndefined();
    expect(timeThere(time, 'Pacific/Kiritimati')).toMatch(/(10|22):00.* in Pacific\/Kiritimati$/);
  });

  it("is converted to local time inside the node's messages", () => {
    expect(withOwnTimes(`It waits until ${time}.`)).toMatch(/^It waits until [^TZ]*2026[^TZ]*\.$/);
  });
});
