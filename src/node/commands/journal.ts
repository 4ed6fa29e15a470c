// Filters and formats systemd journal entries.
import { type HostState, type JournalEntry, readJournal } from '#linux/host/index.ts';
import { type CompiledRegex, compileGlob } from '#linux/shell/index.ts';

export interface JournalFilter {
  /** Unit names without their suffix; empty matches all units. */
  units?: readonly string[];
  boot?: string | undefined;
  kernel?: boolean;
  since?: number | undefined;
  until?: number | undefined;
  /** The least severe priority to include. */
  priority?: number | undefined;
  /** The most serious that is wanted. */
  highestPriority?: number | undefined;
  grep?: Pick<CompiledRegex, 'test'> | undefined;
  /** For each journal field, the values of which it must have one. */
  fields?: ReadonlyMap<string, readonly string[]>;
}

export function filterJournalEntries(
  host: HostState,
  { units = [], boot, kernel, since, until, priority, highestPriority = 0, grep, fields }: JournalFilter,
): JournalEntry[] {
  const patterns = units.map((unit) => compileGlob(unit));
  return readJournal(host).filter(
    (entry) =>
      (units.length === 0 || patterns.some((pattern) => entry.unit !== undefined && pattern.test(entry.unit))) &&
      (boot === undefined || entry.boot === boot) &&
      (!kernel || entry.from === 'kernel') &&
      (since === undefined || entry.at >= since) &&
      (until === undefined || entry.at <= until) &&
      (priority === undefined || (entry.priority ?? 6) <= priority) &&
      (entry.priority ?? 6) >= highestPriority &&
      [...(fields ?? [])].every(([name, values]) => {
        const value = journalFieldsOf(host, entry)[name];
        return value !== undefined && values.includes(value);
      }) &&
      (grep === undefined || grep.test(entry.text)),
  );
}

/** Returns an entry's journal fields, as printed by `-o json`. */
export const journalFieldsOf = (
  { name, facts }: HostState,
  { at, boot, unit, from, pid, text, priority = 6 }: JournalEntry,
): Record<string, string> => ({
  __REALTIME_TIMESTAMP: String(at * 1000),
  _BOOT_ID: boot.replaceAll('-', ''),
  _HOSTNAME: name,
  _MACHINE_ID: facts.machineID,
  _TRANSPORT: from === 'kernel' ? 'kernel' : from === 'systemd' ? 'journal' : 'stdout',
  PRIORITY: String(priority),
  SYSLOG_IDENTIFIER: from,
  ...(from === 'kernel' ? {} : { _COMM: from }),
  ...(pid === undefined ? {} : { _PID: String(pid) }),
  ...(unit === undefined
    ? {}
    : from === 'systemd'
      ? { UNIT: `${unit}.service`, _SYSTEMD_UNIT: 'init.scope' }
      : { _SYSTEMD_UNIT: `${unit}.service` }),
  MESSAGE: text,
});
