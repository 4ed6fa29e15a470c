// Builds the payloads that client and server exchange over a TCP connection, in order.

import { seededBytes } from '#lib/sim/index.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';
import { formatResponseHead, serializeHttpRequest } from '../web/request.ts';
import { u8, u16 } from './bytes.ts';

/** One message and its direction: `there` is to the server, `back` is to the client. */
export interface TcpPayload {
  to: 'there' | 'back';
  data: Buffer;
}

const isHttp = ({ method }: FlowExchange['request']): boolean => /^[A-Z]+$/.test(method);

const requestBytes = ({ request }: FlowExchange): Buffer =>
  Buffer.from(isHttp(request) ? serializeHttpRequest(request) : (request.body ?? ''));

function responseBytes({ request, answer }: FlowExchange, at: number): Buffer {
  if (!answer || !isHttp(request)) return Buffer.from(answer?.body ?? '');
  return Buffer.from(
    `${formatResponseHead(answer, at).join('\r\n')}\r\n\r\n${request.method === 'HEAD' ? '' : answer.body}`,
  );
}

const record = { handshake: 22, data: 23 } as const;
/** The overhead of a TLS 1.3 record in bytes, including its header. */
const tlsRecordOverhead = 22;

/** Builds TLS records with pseudorandom bytes in place of ciphertext. */
function buildTlsRecords(kind: number, length: number, ...key: (string | number)[]): Buffer {
  const parts: Buffer[] = [];
  for (let left = length; left > 0; left -= 16_384) {
    const size = Math.min(left, 16_384);
    parts.push(
      u8(kind, 3, kind === record.handshake ? 1 : 3),
      u16(size - 5),
      Buffer.from(seededBytes(size - 5, 'tls', left, ...key)),
    );
  }
  return Buffer.concat(parts);
}

/** The TLS handshake: ClientHello, ServerHello with the certificate, and Finished. */
const buildTlsHandshake = ({ client, destination, at }: NetworkFlow): TcpPayload[] => {
  const key = [client, destination.ip, at];
  return [
    { to: 'there', data: buildTlsRecords(record.handshake, 517, 'client', ...key) },
    { to: 'back', data: buildTlsRecords(record.handshake, 1_389, 'server', ...key) },
    { to: 'there', data: buildTlsRecords(record.data, 80, 'finished', ...key) },
  ];
};

export function buildTcpPayloads(flow: NetworkFlow): TcpPayload[] {
  const isTls = flow.exchanges.some(({ request }) => request.tls);
  const plaintext = flow.exchanges.flatMap((exchange): TcpPayload[] => [
    { to: 'there', data: requestBytes(exchange) },
    { to: 'back', data: responseBytes(exchange, flow.at) },
  ]);
  const payloads = isTls
    ? [
        ...buildTlsHandshake(flow),
        ...plaintext.map(
          ({ to, data }, i): TcpPayload => ({
            to,
            data: buildTlsRecords(record.data, data.length + tlsRecordOverhead, flow.client, flow.at, i),
          }),
        ),
      ]
    : plaintext;
  return payloads.filter(({ data }) => data.length > 0);
}

/** The server closes the connection first if the last request has `Connection: close`. */
export const isClosedByServer = ({ exchanges }: NetworkFlow): boolean =>
  Object.entries(exchanges.at(-1)?.request.headers ?? {}).some(
    ([name, value]) => name.toLowerCase() === 'connection' && value === 'close',
  );
