// Names an open loss, and what comes next for it.
import type { Translations } from '#practice/i18n/index.ts';
import type { FailedRetest, LossView } from '#practice/session/index.ts';
import { formatMonthDay } from './dates.ts';

export function describeNextStep({ next, retestDate, canStart }: LossView, translations: Translations): string {
  if (next === 'repair') return translations.format('losses.repair');
  if (retestDate === null) return translations.format('losses.noTime');
  if (canStart) return translations.format('losses.retestDue');
  return translations.format('losses.retestFrom', { date: formatMonthDay(retestDate, translations) });
}

export function describeFailedRetest({ isSameMistake, retestDate }: FailedRetest, translations: Translations): string {
  const next =
    retestDate === null
      ? []
      : translations.format('losses.returns', { date: formatMonthDay(retestDate, translations) });
  return [translations.format(isSameMistake ? 'losses.sameItem' : 'losses.sameSubject'), next].flat().join(' ');
}
