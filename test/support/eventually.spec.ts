import { eventually } from './eventually';

describe('eventually', () => {
  it('resolves with the first result that is neither undefined nor false, even 0', async () => {
    const answers = [undefined, false, 0];
    expect(await eventually('an answer', () => answers.shift())).toBe(0);
  });

  it('reports what it waited for and the last state seen', async () => {
    let count = 0;
    const find = (seen: (state: object) => object): boolean => Object.keys(seen({ count: ++count })).length === 0;
    const failure = eventually('the count is gone', find, 20);
    await expect(failure).rejects.toThrow(
      /^timed out after 0\.02 s waiting until: the count is gone\nlast seen: \{ count: \d+ \}$/,
    );
  });

  it('rejects with the error that the callback throws', async () => {
    const find = (): boolean => {
      throw new Error('the node has exited');
    };
    await expect(eventually(find)).rejects.toThrow('the node has exited');
  });
});
