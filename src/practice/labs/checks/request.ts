// Builds the client command for a `probe` check and parses its result.

import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import type { CheckCommandResult } from './client.ts';
import type { JsonSchema } from './kind.ts';

export interface ProbeRequestSpec {
  /** A string if it comes from a placeholder. */
  port: number | string;
  /** The HTTP path. */
  path?: string;
  /** The host name to request at the destination address. */
  name?: string;
  headers?: Record<string, string>;
  tls?: boolean;
  status?: number;
  body?: string;
}

export const requestFields: Readonly<Record<string, JsonSchema>> = {
  port: {
    pattern: '^(\\d+|__[A-Z0-9_]+__)$',
    minimum: 1,
    maximum: 65535,
    description: 'The TCP port: a number or a placeholder',
  },
  path: { type: 'string', minLength: 1, description: 'The HTTP path; defaults to / if a status or a body is given' },
  name: {
    type: 'string',
    minLength: 1,
    description: 'The host name of the HTTP request, which Ingresses and routes match on',
  },
  headers: { type: 'object', description: 'Request headers', additionalProperties: { type: 'string' } },
  tls: { type: 'boolean', description: 'Use HTTPS, without verifying the certificate' },
  status: { type: 'integer', minimum: 100, maximum: 599, description: 'The expected HTTP status' },
  body: { type: 'string', minLength: 1, description: 'A string that the response body must contain' },
};

const isHttp = ({ path, status, body, name, headers, tls }: ProbeRequestSpec): boolean =>
  (path ?? status ?? body ?? name ?? headers ?? tls) !== undefined;

const seconds = 3;
/** The `-w` formats that curl prints after the response body. */
const writeOutFormats = { status: '\\n%{http_code}', certificates: '\\n%{certs}' } as const;

function curl({ port, path = '/', name, headers = {}, tls = false }: ProbeRequestSpec, host: string): string[] {
  const given = Object.entries(headers).flatMap(([each, value]) => ['-H', `${each}: ${value}`]);
  const at = name === undefined ? [] : ['--resolve', `${name}:${port}:${host}`];
  return [
    'curl',
    '-sS',
    '-m',
    String(seconds),
    ...(tls ? ['-k'] : []),
    ...given,
    ...at,
    `http${tls ? 's' : ''}://${name ?? host}:${port}${path}`,
  ];
}

export const buildProbeCommand = (request: ProbeRequestSpec, host: string): string[] =>
  isHttp(request)
    ? [
        ...curl(request, host),
        '-w',
        request.tls ? writeOutFormats.certificates + writeOutFormats.status : writeOutFormats.status,
      ]
    : ['nc', '-zv', '-w', String(seconds), host, String(request.port)];

/** A command that sends `times` requests in sequence and prints how many responses contain the expected body. */
export const buildCountingCommand = (request: ProbeRequestSpec, host: string, times: number): string[] => {
  const args = curl(request, host).map(singleQuoted);
  return [
    'sh',
    '-c',
    `for i in $(seq ${times}); do ${args.join(' ')}; echo; done | grep -cF -- ${singleQuoted(request.body ?? '')}`,
  ];
};

/** The result of a connection attempt, with fields in the order in which they can fail. */
export type ProbeCheckOutcome =
  { reached: false; why: string } | { reached: true; status?: number; body?: string; certificate?: string | undefined };

const reasons: readonly (readonly [RegExp, string])[] = [
  [/resolve/, 'the name does not resolve'],
  [/timed out|\(28\)/, 'the connection timed out'],
  [/refused|\(7\)/, 'connection refused'],
  [/\(35\)/, 'the TLS handshake failed'],
];

/** The kind of failure, followed by the client's own error, which has the address and the port. */
function parseFailure({ stdout, stderr }: CheckCommandResult): ProbeCheckOutcome {
  const reason = reasons.find(([pattern]) => pattern.test(stderr))?.[1];
  const error = (stderr || stdout).trim();
  return { reached: false, why: reason ? `${reason} (${error.split('\n')[0]})` : error || 'the connection timed out' };
}

export function parseProbeOutcome(result: CheckCommandResult, request: ProbeRequestSpec): ProbeCheckOutcome {
  if (result.status !== 0) return parseFailure(result);
  if (!isHttp(request)) return { reached: true };
  const end = result.stdout.lastIndexOf('\n');
  const response = { reached: true, status: Number(result.stdout.slice(end + 1)) } as const;
  const body = result.stdout.slice(0, end);
  return request.tls
    ? { ...response, body: body.replace(/\nSubject:[\s\S]*$/, ''), certificate: splitPemCertificates(body)[0] }
    : { ...response, body };
}
