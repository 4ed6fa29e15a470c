// Formats a container probe as one line for `kubectl describe`.
import { goValue } from '#lib/go/goFormat.ts';
import type { Release } from '#releases/index.ts';
import type { HTTPGetAction, Probe } from '../types.ts';

const percentEncode = (char: string): string =>
  [...Buffer.from(char)].map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');

/** Escapes a URL path as Go's net/url does. */
const escapeUrlPath = (path: string): string => path.replace(/[^A-Za-z0-9\-._~$&+,/:;=@]/gu, percentEncode);

function formatHttpGet({ scheme, host = '', port = '', path = '' }: HTTPGetAction): string {
  const address = host.includes(':') ? `[${host}]` : host;
  const absolute = path === '' || path.startsWith('/') ? path : `/${path}`;
  return `http-get ${scheme?.toLowerCase() ?? ''}://${address}:${port}${escapeUrlPath(absolute)}`;
}

function formatProbeAction(probe: Probe): string {
  if (probe.exec) return `exec ${goValue(probe.exec.command ?? [])}`;
  if (probe.httpGet) return formatHttpGet(probe.httpGet);
  if (probe.tcpSocket) return `tcp-socket ${probe.tcpSocket.host ?? ''}:${probe.tcpSocket.port}`;
  return probe.grpc ? `grpc <pod>:${probe.grpc.port} ${probe.grpc.service ?? ''}` : 'unknown';
}

/** Returns a line such as `http-get http://:80/ delay=0s timeout=1s period=10s #success=1 #failure=3`. */
export function formatProbe(probe: Probe, { features }: Release): string {
  const {
    initialDelaySeconds = 0,
    timeoutSeconds = 0,
    periodSeconds = 0,
    successThreshold = 0,
    failureThreshold = 0,
  } = probe;
  const thresholds = features.describesProbeThresholdsByName
    ? `successThreshold=${successThreshold} failureThreshold=${failureThreshold}`
    : `#success=${successThreshold} #failure=${failureThreshold}`;
  return `${formatProbeAction(probe)} delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s ${thresholds}`;
}
