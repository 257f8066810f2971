/** The server did not respond. */
export class ConnectionError extends Error {
  constructor(
    message: string,
    /** True when the node may have received the request. */
    readonly wasConnected: boolean,
  ) {
    super(message);
  }
}
