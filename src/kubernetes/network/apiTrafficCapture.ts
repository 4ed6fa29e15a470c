// Exposes the API server traffic of kubectl and similar clients to packet captures, as one connection for all requests.

import type { FlowExchange, NetworkFlow, NetworkPath } from '#lib/wire/flow.ts';
import type { ApiRequest, ApiResponse, Transport } from '../client/index.ts';

function toExchange(
  { method, path, query = {}, body }: ApiRequest,
  { code, body: response }: ApiResponse,
  client: string,
): FlowExchange {
  const search = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`);
  return {
    request: {
      method,
      path: search.length > 0 ? `${path}?${search.join('&')}` : path,
      headers: { Accept: 'application/json' },
      tls: true,
      client,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    },
    answer: { status: code, body: typeof response === 'string' ? response : (JSON.stringify(response) ?? '') },
  };
}

/** `server` is a URL with an IP and port, such as `https://172.30.1.2:6443`. */
export function withTrafficCapture(
  wires: NetworkPath | undefined,
  flow: Pick<NetworkFlow, 'at' | 'client'>,
  server: string,
  transport: Transport,
): Transport {
  const [, ip, port = '443'] = /^https:\/\/(\d+(?:\.\d+){3})(?::(\d+))?/.exec(server) ?? [];
  if (!wires || ip === undefined) return transport;
  const exchanges: FlowExchange[] = [];
  return {
    ...(transport.certificate ? { certificate: transport.certificate.bind(transport) } : {}),
    poll: (cursor) => transport.poll(cursor),
    request(request) {
      if (exchanges.length === 0)
        wires.record({ ...flow, protocol: 'TCP', destination: { ip, port: Number(port) }, outcome: 'open', exchanges });
      const response = transport.request(request);
      exchanges.push(toExchange(request, response, flow.client));
      return response;
    },
  };
}
