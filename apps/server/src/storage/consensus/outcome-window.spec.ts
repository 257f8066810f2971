import { OutcomeWindow } from './outcome-window';

const applied = (n: number): string => JSON.stringify({ status: 'applied', result: { n } });

describe('OutcomeWindow', () => {
  it('returns stored outcomes until they leave the window', () => {
    const window = new OutcomeWindow(3);
    for (let index = 1; index <= 20; index++) {
      window.add(`command ${index}`, index, `fingerprint ${index}`, applied(index));
      window.evict(index);
      for (let other = 1; other <= index; other++) {
        const outcome = { status: 'applied', result: { n: other } };
        const stored = { index: other, fingerprint: `fingerprint ${other}`, outcome };
        expect(window.find(`command ${other}`)).toEqual(other > index - 3 ? stored : undefined);
      }
      expect(window.size).toBe(Math.min(3, index));
    }
  });

  it('handles indexes that have no outcome', () => {
    const window = new OutcomeWindow(10);
    window.add('a', 1, 'f', applied(1));
    window.add('b', 8, 'f', applied(8));
    window.evict(15);
    expect(window.find('a')).toBeUndefined();
    expect(window.find('b')?.index).toBe(8);
    window.evict(100);
    expect(window.size).toBe(0);
  });
});
