// The error for an API server that is unreachable.
import type { Client } from './types.ts';

/** Thrown instead of returning a response. Callers that can work without the API server catch only this error. */
export class ConnectionRefusedError extends Error {
  constructor() {
    super('connection refused');
  }
}

const refuseConnection = (): never => {
  throw new ConnectionRefusedError();
};

/** A client on which every request fails as unreachable. */
export const unreachableClient: Client = {
  get: refuseConnection,
  find: refuseConnection,
  list: refuseConnection,
  listWithMeta: refuseConnection,
  create: refuseConnection,
  replace: refuseConnection,
  update: refuseConnection,
  updateStatus: refuseConnection,
  patch: refuseConnection,
  delete: refuseConnection,
};
