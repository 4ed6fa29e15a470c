// Records the notices about settings that are not simulated, which the user's next command prints.

import { printable } from '#lib/formats/printable.ts';
import type { Instant } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { appendJournalEntry } from './journal.ts';
import { fallbackPidOf } from './pids.ts';
import type { HostState } from './state.ts';

/** `owner` is the unit or the subsystem whose file has the setting. */
export const formatSettingNotice = (owner: string, setting: string): string =>
  formatLimitNotice(printable(`the ${owner} setting ${setting}`).replaceAll('\n', '\\n')).trimEnd();

export function recordNotices(host: HostState, notices: readonly string[]): void {
  if (notices.length > 0) host.notices = [...new Set([...(host.notices ?? []), ...notices])];
}

/** Also writes the notices to the unit's journal. */
export function logUnitNotices(host: HostState, unit: string, at: Instant, notices: readonly string[]): void {
  const known = host.units[unit];
  const pid = known?.active === 'active' ? (known.pid ?? fallbackPidOf(host, unit, known.since)) : undefined;
  for (const text of notices)
    appendJournalEntry(host, at, { unit, from: unit, ...(pid === undefined ? {} : { pid }), text });
  recordNotices(host, notices);
}
