// Builds API requests on behalf of an upgraded connection.
import type { IncomingMessage } from 'node:http';
import type { ApiRequest } from '#kubernetes/client/index.ts';
import { parseImpersonationHeaders } from '../http/incoming.ts';
import type { ServerContext } from '../serverContext.ts';

export function buildUpgradeApiRequest(
  serverContext: ServerContext,
  incoming: IncomingMessage,
  method: ApiRequest['method'],
  path: string,
  extra: Pick<ApiRequest, 'query' | 'body'>,
): ApiRequest {
  const impersonate = parseImpersonationHeaders(incoming.headers, incoming.rawHeaders);
  return serverContext.sign(
    {
      method,
      path,
      headers: { userAgent: incoming.headers['user-agent'] ?? 'unknown', ...(impersonate ? { impersonate } : {}) },
      ...extra,
    },
    incoming,
  );
}
