import { invalidatesResponse } from './session';

describe('invalidatesResponse', () => {
  it.each([
    ['distrusts a response when the wait for a standby was cancelled', '01000', 'SyncRepWaitForLSN', true],
    ['distrusts a response when the server terminates the session', '57P01', 'SyncRepWaitForLSN', true],
    [
      'trusts a response when the server only warns about transaction ID wraparound',
      '01000',
      'GetNewTransactionId',
      false,
    ],
    ['trusts a response with a harmless notice', '00000', 'exec_stmt_raise', false],
  ])('%s', (_name, code, routine, expected) => {
    expect(invalidatesResponse({ code, routine })).toBe(expected);
  });
});
