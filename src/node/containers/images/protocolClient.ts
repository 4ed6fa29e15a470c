// Sends requests from database clients to their servers, over protocols other than HTTP.
import { type CommandCall, lookUpAddress, type ShellProgram, unknownHostMessage } from '#linux/shell/index.ts';
import type { ContainerResponse } from '../program.ts';
import { sleepFor, worldOf } from '../shell/tools/common.ts';

export type ProtocolReply =
  | { answer: ContainerResponse; address: string }
  /** `message` is that of the C library. */
  | { why: 'unknown'; isTemporary: boolean; message: string; address?: undefined }
  | { why: 'refused' | 'timeout' | 'unreachable' | 'other'; address?: string };

/** The connection timeout in ms. */
const connectTimeoutMs = 130_000;

/** Sends one request in the protocol named by `language`, and returns the response or the reason for the failure. */
export function* sendProtocolRequest(
  call: CommandCall,
  host: string,
  port: number,
  request: { language: string; text: string; headers?: Readonly<Record<string, string>> },
): ShellProgram<ProtocolReply> {
  const world = worldOf(call);
  const isLocal = host === 'localhost' || host.startsWith('/');
  const { address, isTemporary = false } = isLocal ? { address: '127.0.0.1' } : yield* lookUpAddress(call, host);
  if (address === undefined)
    return { why: 'unknown', isTemporary, message: unknownHostMessage(call, host, isTemporary) };

  world.sent(host, port);
  const connection = world.network()?.connect(address, port, world.clock) ?? { outcome: 'refused' as const };
  if (connection.outcome === 'timeout') yield* sleepFor(call, connectTimeoutMs);
  if (connection.outcome !== 'open') return { why: connection.outcome, address };
  const { language, text, headers = {} } = request;
  const answer = connection.listener.converse?.({
    method: language,
    path: '',
    headers,
    body: text,
    tls: false,
    client: isLocal ? '127.0.0.1' : world.start.ip,
  });
  return answer && answer.status !== 0 ? { answer, address } : { why: 'other', address };
}
