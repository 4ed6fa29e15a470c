// Timestamp formats used in server logs.
import { padTwoDigits, shortDayNames, shortMonthNames } from '#lib/formats/calendar.ts';
import { formatKlogHeader, type KlogSeverity } from '#lib/go/klog.ts';

/** Formats a time as `2026-11-21T01:00:00.020Z`. */
export const formatIsoTime = (at: number): string => new Date(at).toISOString();
/** Formats a time as `2026-11-21 01:00:00.020`. */
export const formatDateTimeMs = (at: number): string => formatIsoTime(at).slice(0, 23).replace('T', ' ');
/** Formats a time as `2026-11-21 01:00:00`. */
export const formatDateTimeSeconds = (at: number): string => formatDateTimeMs(at).slice(0, 19);
/** Formats a time as `2026/11/21 01:00:00`, like Go's log package and nginx. */
export const formatGoLogTime = (at: number): string => formatDateTimeSeconds(at).replaceAll('-', '/');
/** Formats a time as `21/Nov/2026:01:00:00 +0000`. */
export function formatAccessLogTime(at: number): string {
  const d = new Date(at);
  return `${padTwoDigits(d.getUTCDate())}/${shortMonthNames[d.getUTCMonth()]}/${d.getUTCFullYear()}:${formatIsoTime(at).slice(11, 19)} +0000`;
}
/** Formats a time as `21/Nov/2026 01:00:00`, like Python's HTTP servers. */
export const formatPythonLogTime = (at: number): string =>
  formatAccessLogTime(at).slice(0, -' +0000'.length).replace(':', ' ');
/** Formats a time as `Sat Nov 21 01:00:00.020000 2026`, like Apache's error log. */
export function formatApacheLogTime(at: number): string {
  const d = new Date(at);
  return `${shortDayNames[d.getUTCDay()]} ${shortMonthNames[d.getUTCMonth()]} ${padTwoDigits(d.getUTCDate())} ${formatIsoTime(at).slice(11, 23)}000 ${d.getUTCFullYear()}`;
}
/** Formats a klog line header for PID 1: `I1121 01:00:00.020000 1 main.go:211]`. */
export const formatKlogPrefix = (at: number, source: string, severity: KlogSeverity = 'I'): string =>
  formatKlogHeader(severity, at, 1, source);
/** Formats a time as `Sat, 21 Nov 2026 01:00:00 GMT`. */
export const formatHttpDate = (at: number): string => new Date(at).toUTCString();
