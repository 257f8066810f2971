import { formatChangePath } from './pointer-labels';

describe('formatChangePath', () => {
  it.each([
    ['', undefined, 'the whole value'],
    ['/pool/max', undefined, 'pool › max'],
    ['/rules/16/share', [1], 'rules › entry 17 › share'],
    ['/3/a~1b/0', [0, 2], 'entry 4 › a/b › entry 1'],
    ['/pages/404', undefined, 'pages › 404'],
  ])('formats %s with array positions %j, counting entries from 1', (pointer, positions, expected) => {
    expect(formatChangePath({ pointer, positions })).toBe(expected);
  });
});
