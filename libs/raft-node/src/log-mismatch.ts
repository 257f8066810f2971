/** The database and the log do not match. Starting anyway would lose or repeat entries. */
export class LogMismatch extends Error {
  override readonly name = 'LogMismatch';
}
