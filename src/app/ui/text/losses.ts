// Names an open loss, and what comes next for it.
import type { Translations } from '#practice/i18n/index.ts';
import type { LossView } from '#practice/session/index.ts';
import { formatMonthDay } from './dates.ts';

export function describeNextStep({ retestDate, canStart }: LossView, translations: Translations): string {
  if (retestDate === null) return translations.format('losses.repair');
  if (canStart) return translations.format('losses.retestToday');
  return translations.format('losses.retestOn', { date: formatMonthDay(retestDate, translations) });
}
