// Shows the HTTP status of a server by repeating the request. A log has it only after someone has sent one.
import type { Pod } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { FlowExchange, NetworkFlow } from '#lib/wire/flow.ts';
import { findHostOfNode } from '#linux/host/index.ts';
import { getRequestHost } from '#node/containers/images/proxy/routeMatching.ts';
import { demonstrate, execCommand, logsCommand, printingError, stepWithAlternatives } from '../steps.ts';
import type { Sentence, Step, WhyContext } from '../types.ts';
import { findHostAt, findPodAt } from './peers.ts';

/** The headers that every client or proxy adds. Any other one, such as a token, may decide the response. */
const routineHeader =
  /^(host|user-agent|accept.*|connection|content-length|x-(forwarded-.*|real-ip|request-id|scheme))$/i;

/** `server` has sent the response. The request of a Pod is repeated on the server's node, which always has curl. */
export function showResponse(
  text: Sentence,
  server: Pod,
  flow: NetworkFlow,
  { request, answer }: FlowExchange,
  context: WhyContext,
): Step[] {
  const name = getRequestHost(request);
  const headers = Object.entries(request.headers).flatMap(([key, value]) =>
    routineHeader.test(key) ? [] : ['-H', `${key}: ${value}`],
  );
  const curl = ({ ip, port }: NetworkFlow['destination']): string => {
    const words = request.tls
      ? ['-k', '--resolve', `${name}:${port}:${ip}`, `https://${name}:${port}${request.path}`]
      : [...(name === ip ? [] : ['-H', `Host:${name}`]), `${ip}:${port}${request.path}`];
    const method = request.method === 'GET' ? [] : ['-X', request.method];
    return ['curl', '-si', ...method, ...headers, ...words].map(quoteWord).join(' ');
  };
  const status = new RegExp(`^HTTP/\\S+ ${answer?.status}`, 'm');
  const source = findHostAt(flow.client, context);
  const client = findPodAt(flow.client, context);
  const node = findHostOfNode(context.cluster.state.hosts, server.spec.nodeName);
  return stepWithAlternatives(
    text,
    [
      ...(source
        ? [demonstrate(curl(flow.destination), status, source === context.cluster.state.base ? 'base' : source.name)]
        : []),
      ...(node ? [demonstrate(curl(flow.server ?? flow.destination), status, node.name)] : []),
      ...(client ? [demonstrate(execCommand(client, curl(flow.destination)), status)] : []),
      demonstrate(logsCommand(server, 5), ` ${answer?.status} `),
    ].map(printingError),
  );
}
