// The values of the settings form, and how keys change them.

import { dailyMinutesRange, experienceLevels, formatDay, parseDay } from '#practice/progress/study/index.ts';
import { printable } from '#practice/session/index.ts';
import { findSelectableRelease, selectableReleases } from '#releases/index.ts';
import type { App } from '../../context.ts';
import type { KeyPress } from '../../tty/keyboard.ts';

export interface SettingsValues {
  experience: (typeof experienceLevels)[number];
  /** Empty for no date. */
  examDate: string;
  /** The name of a release, or empty for the default. */
  kubernetes: string;
  minutes: string;
  language: string;
  marks: 'unicode' | 'ascii';
}

export type SettingsField = keyof SettingsValues;

export const isTextField = (field: SettingsField): field is 'examDate' | 'minutes' =>
  field === 'examDate' || field === 'minutes';

const maxLength = 'YYYY-MM-DD'.length;

/** If `isUntouched`, typing replaces the text. */
export function editText(text: string, key: KeyPress, isUntouched: boolean): string | undefined {
  if (key.name === 'backspace') return text.slice(0, -1);
  if (key.name === 'ctrl-u' || key.name === 'delete') return '';
  if (key.name !== 'text' && key.name !== 'paste') return undefined;
  return `${isUntouched ? '' : text}${printable(key.text.trim()).replace(/[^!-~]/g, '')}`.slice(0, maxLength);
}

/** Selects the previous or next option of a field. */
export function cycleOption(app: App, values: SettingsValues, field: SettingsField, step: 1 | -1): SettingsValues {
  const move = <Value>(options: readonly Value[], current: Value): Value =>
    options.at((options.indexOf(current) + step) % options.length) ?? current;
  if (field === 'experience') return { ...values, experience: move(experienceLevels, values.experience) };
  if (field === 'language') return { ...values, language: move([...app.deps.listLanguages().keys()], values.language) };
  if (field === 'kubernetes')
    return { ...values, kubernetes: move(['', ...selectableReleases.map(({ name }) => name)], values.kubernetes) };
  if (field === 'marks') return { ...values, marks: values.marks === 'ascii' ? 'unicode' : 'ascii' };
  return values;
}

/** Returns the message for an invalid value. */
export function findFieldError(
  app: App,
  values: Pick<SettingsValues, 'examDate' | 'minutes'>,
  field: SettingsField,
  today: string,
): string | undefined {
  const { examDate, minutes } = values;
  const { minimum, maximum } = dailyMinutesRange;
  if (field === 'minutes' && !(/^\d+$/.test(minutes) && Number(minutes) >= minimum && Number(minutes) <= maximum))
    return app.translate('settings.invalidMinutes', dailyMinutesRange);
  if (field !== 'examDate' || examDate === '') return undefined;
  if (parseDay(examDate) === undefined)
    return app.translate('settings.invalidDate', { example: formatDay((parseDay(today) ?? 0) + 42) });
  return examDate < today ? app.translate('settings.pastDate', { today }) : undefined;
}

export const readVersionSetting = (app: App): string =>
  findSelectableRelease(app.deps.readPreferences().kubernetes ?? '')?.name ?? '';

export function saveSettings(app: App, values: SettingsValues): void {
  const { experience, examDate, kubernetes, minutes, language, marks } = values;
  app.session.progress.setGoal({ experience, examDate: examDate || 'none', minutes: Number(minutes) });
  if (language !== app.deps.translations.language) app.deps.setLanguage(language);
  if (kubernetes !== readVersionSetting(app)) app.deps.savePreferences({ kubernetes: kubernetes || undefined });
  // An unchanged value is not saved, so that the default keeps following the terminal.
  if ((marks === 'ascii') !== app.theme.isAscii) app.setAscii(marks === 'ascii');
}
