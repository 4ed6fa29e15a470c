// Formats runtime responses for crictl as tables, JSON, YAML or Go templates.

import { tryOr, withErrorPrefix } from '#lib/errors.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import { GoTemplateError, parseGoTemplate } from '#lib/go/goTemplate.ts';
import { alignRows } from '#lib/go/tabwriter.ts';
import type { Json } from '#lib/json.ts';
import { toCompactJson, toJson, toYaml } from '#lib/yaml/yaml.ts';
import { type CriLabels, type CriVerboseInfo, type Nanoseconds, nanosecondsToInstant } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { humanDuration } from '../goUnits.ts';
import { UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';

const idLength = 13;
export const truncateId = (id: string): string => id.replace(/^sha256:/, '').slice(0, idLength);

export const formatTimeAgo = ({ call }: UrfaveContext, at: Nanoseconds): string =>
  `${humanDuration(machineOf(call).now() - nanosecondsToInstant(at))} ago`;

export function formatCrictlTable(rows: readonly (readonly string[])[], minwidth = 20): string {
  return alignRows(rows, { minwidth, tabwidth: 1, padding: 3 });
}

export const clearScreen = '\x1b[2J\x1b[H';

/** Prints a whole protobuf message as JSON or YAML. Returns false for any other format. */
export function printMessage({ call }: UrfaveContext, format: string, message: object): boolean {
  if (format === 'json') call.out.push(`${JSON.stringify(message, null, 2)}\n`);
  else if (format === 'yaml') call.out.push(`${toYaml(message)}\n`);
  else return false;
  return true;
}

/**
 * Like `printMessage`, for commands whose only other format is a table. Returns false for `table` and throws on an
 * unknown format.
 */
export function printUnlessTable(context: UrfaveContext, message: object): boolean {
  const format = context.flags.string('output');
  if (printMessage(context, format, message)) return true;
  if (format !== 'table') throw new UrfaveCommandError(`unsupported output format ${JSON.stringify(format)}`);
  return false;
}

const title = (text: string): string =>
  text.replace(/(^|[^\p{L}\p{N}'])(\p{L})/gu, (_, before, letter) => before + letter.toUpperCase());
const functions = {
  json: goFunction('any', (value) => `${toCompactJson(value)}\n`),
  title: goFunction('string', title),
  lower: goFunction('string', (text) => text.toLowerCase()),
  upper: goFunction('string', (text) => text.toUpperCase()),
};

const templateName = 'tmplExecuteRawJSON';

function renderTemplate(text: string, data: Json): string {
  const template = withErrorPrefix(
    'execute template: failed to generate go-template: ',
    () => parseGoTemplate(text, { name: templateName, missingKey: 'error', functions }),
    UrfaveCommandError,
  );
  try {
    return template.execute(data);
  } catch (error) {
    if (error instanceof GoTemplateError)
      throw new UrfaveCommandError(`execute template: failed to template data: ${error.message}`);
    throw error;
  }
}

export const printTemplate = ({ call, flags }: UrfaveContext, data: Json): void =>
  call.out.push(`${renderTemplate(flags.string('template'), data)}\n`);

export interface CrictlStatusOutput {
  status: object;
  info?: CriVerboseInfo;
  /** Fields that are printed even with --quiet. */
  always?: CriVerboseInfo;
}

/** Prints a single status as an object and several as a list. */
export function printStatuses(context: UrfaveContext, shown: readonly CrictlStatusOutput[]): void {
  const { call, flags } = context;
  const quiet = flags.bool('quiet');
  const all = shown.map(({ status, info = {}, always = {} }) => ({ status, ...always, ...(quiet ? {} : info) }));
  const result: Json = all.length === 1 ? all[0] : all;
  const format = flags.string('output') || 'json';
  if (format === 'yaml') call.out.push(`${toYaml(result)}\n`);
  else if (format === 'json') call.out.push(`${toJson(result, true, '  ')}\n`);
  else if (format === 'go-template') printTemplate(context, result);
  else throw new UrfaveCommandError(`unsupported format: ${JSON.stringify(format)}`);
}

/** Parses the `key=value` pairs of --label. */
export function parseLabelFlags({ flags }: UrfaveContext): CriLabels {
  return Object.fromEntries(
    flags.list('label').map((text) => {
      const [key = '', value, ...rest] = text.split('=');
      if (value === undefined || rest.length > 0) throw new UrfaveCommandError(`incorrectly specified label: ${text}`);
      return [key, value];
    }),
  );
}

/**
 * Tests a string against a Go regular expression. An empty pattern matches everything; an invalid one never matches.
 */
export function matchesRegexp(pattern: string, text: string): boolean {
  if (pattern === '') return true;
  return tryOr(() => goRegexp(pattern).test(text), false);
}

/** Sorts newest first and applies --last or --latest. */
export function selectNewest<T extends { createdAt: Nanoseconds }>({ flags }: UrfaveContext, all: readonly T[]): T[] {
  const sorted = [...all].sort((a, b) => nanosecondsToInstant(b.createdAt) - nanosecondsToInstant(a.createdAt));
  const count = flags.int('last') > 0 ? flags.int('last') : flags.bool('latest') ? 1 : sorted.length;
  return sorted.slice(0, count);
}

/** Formats labels under a heading, one per line. */
export const formatLabelLines = (heading: string, labels: CriLabels): string =>
  `${heading}:\n${Object.keys(labels)
    .sort()
    .map((key) => `\t${key} -> ${labels[key]}\n`)
    .join('')}`;

export const formatRfc3339 = (at: Nanoseconds): string =>
  new Date(nanosecondsToInstant(at)).toISOString().replace(/\.?0*Z$/, 'Z');
/** Go's zero time. */
export const zeroTime = '0001-01-01T00:00:00Z';
