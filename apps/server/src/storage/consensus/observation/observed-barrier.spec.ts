import { observeBarrier, observeRound } from './observed-barrier';

const recorded: (readonly [level: string, outcome: string, seconds: number])[] = [];
const observation = { onBarrier: (...call: (typeof recorded)[number]) => void recorded.push(call) };
const recordedOutcomes = () => recorded.map(([level, outcome]) => `${level} ${outcome}`);
beforeEach(() => recorded.splice(0));

it('records each read that waits on its own, with its outcome', async () => {
  await observeBarrier(observation, 'local', () => Promise.resolve('value'));
  await expect(
    observeBarrier(observation, 'linearizable', () => Promise.reject(new Error('no leader'))),
  ).rejects.toThrow('no leader');
  expect(recordedOutcomes()).toEqual(['local passed', 'linearizable refused']);
  expect(recorded.every(([, , seconds]) => seconds >= 0 && seconds < 10)).toBe(true);
});

it('records a round once, no matter how many reads wait for it', async () => {
  const [first, second] = [Promise.resolve(), Promise.reject(new Error('lost'))];
  for (let n = 0; n < 3; n++) {
    expect(observeRound(observation, first)).toBe(first);
    await expect(observeRound(observation, second)).rejects.toThrow('lost');
  }
  expect(recordedOutcomes().sort()).toEqual(['linearizable passed', 'linearizable refused']);
});
