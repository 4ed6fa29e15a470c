// The formats of `journalctl --output`.
import type { HostState, JournalEntry } from '#linux/host/index.ts';
import { journalFieldsOf } from './journal.ts';
import { formatIsoTime, formatSyslogTime, formatSystemdTimestamp } from './systemdTime.ts';

const microseconds = (at: number): string => `.${String(at % 1000).padStart(3, '0')}000`;
const monotonic = (span: number): string => (Math.max(0, span) / 1000).toFixed(6).padStart(12);

/** The timestamps of the formats that print one line per entry. `bootedAt` is when the entry's boot began. */
const timestamps: Readonly<Record<string, (at: number, bootedAt: () => number) => string>> = {
  short: formatSyslogTime,
  'short-full': formatSystemdTimestamp,
  'short-iso': formatIsoTime,
  'short-iso-precise': (at) => formatIsoTime(at).replace('+', `${microseconds(at)}+`),
  'short-precise': (at) => formatSyslogTime(at) + microseconds(at),
  'short-monotonic': (at, bootedAt) => `[${monotonic(at - bootedAt())}]`,
  'short-delta': (at, bootedAt) => `[${monotonic(at - bootedAt())}]`,
  'short-unix': (at) => (at / 1000).toFixed(6),
  'with-unit': formatSystemdTimestamp,
};

const assignments = (fields: Record<string, string>): string[] =>
  Object.entries(fields).map(([name, value]) => `${name}=${value}`);

const structured: Readonly<Record<string, (fields: Record<string, string>, at: number) => string>> = {
  cat: ({ MESSAGE = '' }) => MESSAGE,
  export: (fields) => `${assignments(fields).join('\n')}\n`,
  json: (fields) => JSON.stringify(fields),
  'json-pretty': (fields) => JSON.stringify(fields, undefined, '\t').replace(/^(\t"[^"]+"):/gm, '$1 :'),
  'json-seq': (fields) => `\x1e${JSON.stringify(fields)}`,
  'json-sse': (fields) => `data: ${JSON.stringify(fields)}\n`,
  verbose: ({ __REALTIME_TIMESTAMP: _, ...fields }, at) =>
    [formatSystemdTimestamp(at).replace(' UTC', `${microseconds(at)} UTC`), ...assignments(fields)].join('\n    '),
};

export const outputFormats: readonly string[] = [...Object.keys(timestamps), ...Object.keys(structured)];

/** Formats an entry as the options `output` and `no-hostname` specify. The format must be one of `outputFormats`. */
export function formatEntry(host: HostState, entry: JournalEntry, options: ReadonlyMap<string, string>): string {
  const { at, boot, unit, from, pid, text } = entry;
  const output = options.get('output') ?? 'short';
  const whole = structured[output];
  if (whole) return whole(journalFieldsOf(host, entry), at);

  const bootedAt = (): number =>
    boot === host.facts.bootID ? host.bootedAt : (host.journal?.find((each) => each.boot === boot)?.at ?? at);
  const unitName = from === 'systemd' ? 'init.scope' : `${unit}.service`;
  const source = output === 'with-unit' && unit !== undefined ? unitName : from;
  return `${timestamps[output]?.(at, bootedAt)}${options.has('no-hostname') ? '' : ` ${host.name}`} ${source}${pid === undefined ? '' : `[${pid}]`}: ${text}`;
}
