// Formats kubectl's klog lines: verbose output for -v, and errors.
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';

// biome-ignore format: a table with one group on each line
const reasons: Readonly<Record<number, string>> = {
  200: 'OK', 201: 'Created', 202: 'Accepted', 400: 'Bad Request', 401: 'Unauthorized', 403: 'Forbidden',
  404: 'Not Found', 405: 'Method Not Allowed',
  409: 'Conflict', 410: 'Gone', 415: 'Unsupported Media Type', 422: 'Unprocessable Entity', 429: 'Too Many Requests',
  500: 'Internal Server Error', 503: 'Service Unavailable',
};

/** `200 OK` */
export const statusLine = (code: number): string => `${code} ${reasons[code] ?? ''}`.trim();

/** `E1121 04:16:53.104964    3427 memcache.go:265] ...` */
export const logLine = (severity: KlogSeverity, at: number, where: string, text: string): string =>
  `${formatKlogHeader(severity, at, 1000 + (Math.floor(at / 1000) % 9000), where)} ${text}\n`;

/** Formats the value of a key-value pair. Multiline strings become an indented block; other strings are quoted. */
function formatLogValue(value: string | number): string {
  if (typeof value === 'number') return String(value);
  if (!value.includes('\n')) return JSON.stringify(value);
  return `<\n${value
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => `\t${line}\n`)
    .join('')} >`;
}

/** `"Response" verb="GET" milliseconds=1` */
export const formatStructuredLog = (message: string, pairs: Readonly<Record<string, string | number>>): string =>
  [JSON.stringify(message), ...Object.entries(pairs).map(([key, value]) => `${key}=${formatLogValue(value)}`)].join(
    ' ',
  );
