// The kubelet's /logs endpoint: the files in /var/log and, if enableSystemLogQuery is set, queries of the journal.
// Mirrors pkg/kubelet/kubelet_server_journal.go.
import { errorMessage } from '#lib/errors.ts';
import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import {
  type HostState,
  isDirectory,
  type JournalEntry,
  listDirectory,
  readFile,
  readJournal,
} from '#linux/host/index.ts';
import { kubeletConfigOf } from './settings.ts';

export type QueryLookup = (name: string) => string | undefined;

function serveLogFile(host: HostState, name: string): string | undefined {
  if (name.split('/').includes('..')) return undefined;
  const path = `/var/log/${name}`.replace(/\/+/g, '/').replace(/\/$/, '');
  const links = listDirectory(host, path)
    ?.sort()
    .map((entry) => (isDirectory(host, `${path}/${entry}`) ? `${entry}/` : entry))
    .map((entry) => `<a href="${entry}">${entry}</a>\n`);
  return links
    ? `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links.join('')}</pre>\n`
    : readFile(host, path);
}

/** Formats an entry like `journalctl --utc --output=short-precise`. */
function formatJournalLine(host: HostState, { at, from, pid, text }: JournalEntry): string {
  const [, day, month, , time] = new Date(at).toUTCString().split(' ');
  const micros = String(at % 1000)
    .padStart(3, '0')
    .padEnd(6, '0');
  return `${month} ${day} ${time}.${micros} ${host.name} ${from}${pid ? `[${pid}]` : ''}: ${text}\n`;
}

function queryJournal(host: HostState, unit: string, query: QueryLookup): string | undefined {
  const entries = readJournal(host).filter((entry) => entry.unit === unit.replace(/\.service$/, ''));
  if (entries.length === 0) return undefined;

  const since = Date.parse(query('sinceTime') ?? '');
  const until = Date.parse(query('untilTime') ?? '');
  const source = query('pattern') ?? '';
  let pattern: GoRegexp;
  try {
    // journalctl ignores case if the pattern has no uppercase letter.
    pattern = goRegexp(/[A-Z]/.test(source) ? source : `(?i)${source}`);
  } catch (error) {
    return `pattern: Invalid value: ${JSON.stringify(source)}: ${errorMessage(error)}\n`;
  }

  const lines = entries
    .filter(({ at, text }) => !(at < since || at > until) && pattern.test(text))
    .map((entry) => formatJournalLine(host, entry));
  return lines.slice(-Number(query('tailLines') ?? 0)).join('') || '-- No entries --\n';
}

/** `name` is the path below /logs/. Returns undefined for a 404. */
export function serveNodeLogs(host: HostState, name: string, query: QueryLookup): string | undefined {
  const { enableSystemLogHandler = true, enableSystemLogQuery = false } = kubeletConfigOf(host);
  if (!enableSystemLogHandler) return undefined;
  const service = enableSystemLogQuery ? query('query') : undefined;
  if (!service) return serveLogFile(host, name);
  const found = service.includes('/')
    ? serveLogFile(host, service)
    : (queryJournal(host, service, query) ?? serveLogFile(host, `${service}.log`) ?? serveLogFile(host, service));
  return found ?? `\nlog not found for ${service}\n`;
}
