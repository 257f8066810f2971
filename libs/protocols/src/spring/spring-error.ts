const statuses = {
  'route-not-found': 404,
  'label-not-found': 404,
  'config-not-found': 404,
  'config-not-text': 422,
  'config-not-renderable': 422,
} as const;

/** A request that the protocol rejects. The message never contains the value of a property. */
export class SpringError extends Error {
  readonly status: number;

  constructor(
    readonly code: keyof typeof statuses,
    message: string,
  ) {
    super(message);
    this.status = statuses[code];
  }
}
