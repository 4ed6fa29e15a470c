// Compares what a program was started with against its declaration, and formats a notice for each setting that the lab
// would otherwise ignore.

import { printable } from '../formats/printable.ts';
import { parseGoDuration } from '../go/duration.ts';
import { getOwn, isObject, type Json } from '../json.ts';
import { formatLimitNotice } from '../unsimulated/index.ts';
import type { ProgramSettings, SettingsDeclaration, ValueMatcher } from './declaration.ts';
import { flagDefaultsOf } from './flagValues.ts';
import { type ConfigurableProgram, settingsDeclarations } from './index.ts';

export interface StartupSettings extends ProgramSettings {
  /** The feature gates whose values differ from their defaults. */
  changedGates?: readonly (readonly [name: string, value: boolean])[];
  /** The program's default configuration, if the declaration does not list its values. */
  defaultConfig?: Json;
}

type Setting = readonly [name: string, value: Json];

const isZero = (value: Json): boolean =>
  typeof value === 'object' && value !== null
    ? Object.values(value).every(isZero)
    : /^(|0s?|false|null)$/.test(String(value));

/** Lists the fields of a configuration file. Within a list, it descends only as far as the declared names do. */
function* listFields(value: Json, path: string, names: readonly string[], isInList = false): Generator<Setting> {
  const hasNamesBelow = names.some((name) => name.startsWith(`${path}.`));
  if (Array.isArray(value) && hasNamesBelow) for (const item of value) yield* listFields(item, path, names, true);
  else if (isObject(value) && !names.includes(path) && (hasNamesBelow || !isInList))
    for (const [key, child] of Object.entries(value))
      yield* listFields(child, path ? `${path}.${key}` : key, names, isInList);
  else yield [path, value];
}

const listItems = (value: Json): string[] =>
  isObject(value) ? Object.entries(value).map((pair) => pair.join('=')) : String(value).split(',').filter(Boolean);

/** Gives equal durations and Boolean values the same spelling. */
function normalizeValue(text: string): string {
  if (/^(true|false)$/i.test(text)) return text.toLowerCase();
  return /^(\d{1,9}(\.\d+)?(ms|[smh]))+$/.test(text) && text.length < 12 ? `${parseGoDuration(text)}ms` : text;
}

function matchesValue(matcher: ValueMatcher, value: string, settings: ProgramSettings): boolean {
  if (typeof matcher === 'string') return normalizeValue(matcher) === normalizeValue(value);
  return typeof matcher === 'function' ? matcher(value, settings) : matcher.test(value);
}

const maxShownLength = 80;

function formatSetting([name, value]: Setting): string {
  const isShown = typeof value !== 'object' && String(value).length <= maxShownLength && !name.startsWith('$');
  return isShown ? `${name}=${value}` : name;
}

/** `defaultValue` is undefined if it is the zero value. */
function findUnsupportedValues(
  { simulated, unobservable, supportedValues, unsupportedItems }: SettingsDeclaration,
  [name, value]: Setting,
  defaultValue: string | undefined,
  settings: ProgramSettings,
): Setting[] {
  const matcher = getOwn(supportedValues, name);
  // Zero workers, for example, would stop a controller.
  if (unobservable.includes(name) && matcher === undefined)
    return String(value).startsWith('-') || (value === '0' && defaultValue !== undefined) ? [[name, value]] : [];
  if (simulated.includes(name) && matcher === undefined) {
    const pattern = getOwn(unsupportedItems ?? {}, name);
    return pattern ? listItems(value).flatMap((item): Setting[] => (pattern.test(item) ? [[name, item]] : [])) : [];
  }
  // In a configuration file, an empty string or a zero duration selects the default.
  if (!name.startsWith('--') && (value === '' || value === '0s')) return [];
  const expected = matcher ?? defaultValue;
  const isSupported = expected === undefined ? isZero(value) : matchesValue(expected, String(value), settings);
  return isSupported ? [] : [[name, value]];
}

/** The variables that configure Go programs and etcd. Services named `etcd` add others with the same prefix. */
const settingVariable = /^((HTTPS?|https?)_(PROXY|proxy)|ETCD_(?!.*(SERVICE_(HOST|PORT)|PORT(_\d|$))).*)$/;

/** These are not settings, or are checked separately. */
const skippedNames = /^(--feature-gates|featureGates(\..*)?|apiVersion|kind)$/;

/** Returns the subject of each notice, and the settings that share one line. */
function listUnsupportedSettings(
  program: ConfigurableProgram,
  settings: StartupSettings,
): { subjects: string[]; withoutEffect: string[] } {
  const declaration: SettingsDeclaration = settingsDeclarations[program];
  const { simulated, unobservable, supportedValues, accepted = [], assumed = [], simulatedGates = [] } = declaration;
  const { flags, config = {}, defaultConfig = {}, env = {}, changedGates = [] } = settings;
  const defaults = new Map<string, string>(
    Object.entries(flagDefaultsOf(program)).map(([name, value]) => [`--${name}`, value]),
  );
  const names = [...simulated, ...unobservable, ...Object.keys(supportedValues)];
  for (const [name, value] of listFields(defaultConfig, '', names))
    if (!isZero(value)) defaults.set(name, String(value));

  const given: Setting[] = [
    ...[...flags].map(([name, value]): Setting => [`--${name}`, value]),
    ...listFields(config, '', names),
    ...Object.entries(env)
      .filter(([name]) => settingVariable.test(name) && (program === 'etcd' || !name.startsWith('ETCD_')))
      .map(([name, value]): Setting => [`$${name}`, value]),
  ].filter(([name]) => !skippedNames.test(name));

  // A field can also be set with a flag of the same words.
  const toWords = (name: string): string => name.replaceAll('-', '').toLowerCase();
  const isGiven = (name: string): boolean => given.some(([other]) => toWords(other) === toWords(name));

  // Without a configuration file, the missing file is the mistake, not each field that it would have.
  const missing = assumed.filter((name) => !isGiven(name) && (name.startsWith('--') || settings.config !== undefined));
  const unsupported = given.flatMap((setting) =>
    findUnsupportedValues(declaration, setting, defaults.get(setting[0]), settings),
  );
  return {
    subjects: [
      ...unsupported
        .filter(([name]) => !accepted.includes(name))
        .map((setting) => `the ${program} setting ${formatSetting(setting)}`),
      ...missing.map((name) => `running ${program} without ${name}`),
      ...changedGates
        .filter(([name]) => !simulatedGates.includes(name))
        .map((gate) => `the ${program} feature gate ${gate.join('=')}`),
    ],
    withoutEffect: unsupported.filter(([name]) => accepted.includes(name)).map(formatSetting),
  };
}

const toLine = (text: string): string => printable(text).replaceAll('\n', '\\n');

/** Returns the notices for a program that has started, each as one line without the newline. */
export function listSettingNotices(program: ConfigurableProgram, settings: StartupSettings): string[] {
  const { subjects, withoutEffect } = listUnsupportedSettings(program, settings);
  const notices = [...new Set(subjects)].map((subject) => formatLimitNotice(toLine(subject)).trimEnd());
  if (withoutEffect.length === 0) return notices;
  const list = toLine(withoutEffect.join(', '));
  return [...notices, `cka-lab: ${program} accepts these settings, but they have no effect in the lab: ${list}`];
}
