// Describes the work that the user did for an exam task on the host of another one.
import { printable } from '#lib/formats/printable.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { TaskReport } from '#practice/session/index.ts';

/** Returns an empty string if there was none. Writes of one kind on one host share a sentence. */
export function describeWrongHost(
  { wrongHost = [], hosts = [] }: Pick<TaskReport, 'wrongHost' | 'hosts'>,
  translations: Translations,
): string {
  if (wrongHost.length === 0) return '';
  const sentences = wrongHost.map(({ action, host, task, isOtherNode }) => {
    const similar = wrongHost.filter((other) => other.action === action && other.host === host);
    const targets = similar.map(({ target }) => target).join(', ');
    const place = translations.format(isOtherNode ? 'report.wrongHost.node' : 'report.wrongHost.host', { host, task });
    return translations.format(`report.wrongHost.${action}`, { targets, place });
  });
  const right = translations.format('report.wrongHost.right', { host: hosts[0] ?? 'base' });
  return printable([...new Set(sentences), right].join(' '));
}
