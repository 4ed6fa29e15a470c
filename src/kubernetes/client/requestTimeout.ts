// Models a server that accepts requests but does not respond in time.
import type { ApiResponse } from './types.ts';

/** Thrown instead of returning a response. */
export class RequestTimeoutError extends Error {
  /**
   * `after` is how long the client waits, in milliseconds. `outcome` is the result: a timeout response, or the
   * connection error from Go's HTTP client. With `isDial`, no connection was established, so a retry takes as long.
   */
  constructor(
    readonly after: number,
    readonly outcome: ApiResponse | string,
    readonly isDial = false,
  ) {
    super(typeof outcome === 'string' ? outcome : outcome.body.message);
  }
}
