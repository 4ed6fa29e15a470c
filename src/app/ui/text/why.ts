// Parses the arguments of `cka-lab why` and renders its answer, for the CLI and for the app.
import { printable } from '#lib/formats/printable.ts';
import { splitShellWords } from '#lib/formats/shellWords.ts';
import { formatPhrase } from '#practice/diagnosis/phrases.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { WhyReport, WhyTarget } from '#practice/session/why/index.ts';
import { formatSentence, formatWhere } from '#practice/why/format.ts';
import type { Sentence, Step } from '#practice/why/types.ts';
import { describeDiagnosis, diagnosisFields, renderDiagnosis } from './diagnosis.ts';
import { hangIndent, type TextStyle } from './textStyle.ts';
import { widthOf } from './width.ts';

interface WhyArguments {
  target: WhyTarget;
  json: boolean;
  all: boolean;
}

/** Programs that start a command even without `--`. */
const programs = new Set(['kubectl', 'k', 'helm', 'ssh', 'curl']);

/** Throws an error with the usage. */
function parseWhyArguments(args: readonly string[], translations: Translations): WhyArguments {
  const usage = new Error(translations.format('why.output.usage'));
  const options = { json: false, all: false };
  const words: string[] = [];
  let namespace: string | undefined;

  const rest = [...args];
  const startsCommand = (arg: string | undefined): boolean =>
    arg === '--' || (words.length === 0 && programs.has(arg ?? ''));
  const readValue = (attached: string | undefined): string => {
    const value = attached || rest.shift();
    if (!value) throw usage;
    return value;
  };

  while (rest.length > 0 && !startsCommand(rest[0])) {
    const arg = rest.shift() ?? '';
    const [, flag, attached] = /^(-n|--namespace|--lang)=?(.*)$/s.exec(arg) ?? [];
    if (flag === '--lang') readValue(attached);
    else if (flag) namespace = readValue(attached);
    else if (arg === '--json') options.json = true;
    else if (arg === '--all') options.all = true;
    else if (arg.startsWith('-')) throw usage;
    else words.push(arg);
  }

  const namesObject = words.length > 0 || namespace !== undefined;
  if (rest.length > 0) {
    const argv = rest.slice(Number(rest[0] === '--'));
    if (namesObject || !argv.join('').trim()) throw usage;
    return { ...options, target: { argv } };
  }
  if (!namesObject) return { ...options, target: undefined };

  const [type, name, extra] = words.flatMap((word) => word.split('/'));
  if (!type || !name || extra !== undefined) throw usage;
  return { ...options, target: { type, name, namespace } };
}

/** Never splits a word, so that a path or a flag can be copied. A word that is too long gets a line of its own. */
function fillLines(words: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && widthOf(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Keeps the text between backticks on one line, if it fits. */
function wrapWords(text: string, width: number): string[] {
  const words = text.match(/(?:`[^`\n]*`|\S)+/g) ?? [];
  return fillLines(
    words.flatMap((word) => (widthOf(word) > width ? word.split(' ') : [word])),
    width,
  );
}

/** A long command continues after a backslash, so that it can be copied. */
function renderCommandAfter(label: string, command: string, { theme, width }: TextStyle): string[] {
  const text = printable(command);
  const room = width - widthOf(label);
  if (widthOf(text) <= room || text.includes('\n')) return [label + theme.code(text)];
  const rows = fillLines(splitShellWords(text), room - 2);
  return hangIndent(
    label,
    rows.map((row, index) => theme.code(index < rows.length - 1 ? `${row} \\` : row)),
  );
}

const hostOf = ({ host }: Step, { base }: WhyReport): string => (host === 'base' ? base : host);

function renderStep(step: Step, index: number, report: WhyReport, style: TextStyle): string[] {
  const { theme, width, translations } = style;
  const number = `${index + 1}. `;
  const text = wrapWords(printable(formatSentence(step.text, translations)), width - 5);
  const command = (indent: string): string[] =>
    renderCommandAfter(`${indent}${theme.quiet(`${hostOf(step, report)}$`)} `, step.command, style);
  return report.isStepwise
    ? [...command(number), ...hangIndent('     ', text)]
    : [...hangIndent(number, text), ...command('     ')];
}

/** The sentence that takes the place of a cause. */
export function describeVerdict(
  { state, verdict, seconds, subject = '' }: WhyReport,
  { translations }: TextStyle,
): string {
  if (verdict) return formatSentence(verdict, translations);
  const key = state === 'starting' && seconds === undefined ? 'wait' : state;
  return translations.format(`why.output.${key}`, { subject, seconds: seconds ?? 0 });
}

const maxOthers = 8;

function renderWhy(report: WhyReport, style: TextStyle): string[] {
  const { theme, width, translations } = style;
  const { steps, cause, shownLinks, origin, subject, diagnosis } = report;
  const paragraph = (text: string): string[] => wrapWords(printable(text), width);
  const say = (key: string, params = {}): string[] => paragraph(translations.format(`why.output.${key}`, params));
  const label = (key: string): string => `${theme.strong(translations.format(`why.output.${key}`))} `;
  const labeled = (key: string, text: string): string[] =>
    hangIndent(label(key), wrapWords(printable(text), width - 7));
  const title = origin === 'failure' && report.isRequestFailure ? 'requestFailure' : origin;
  const heading = title && subject ? say(title, { subject: subject.replace(/\n.*/s, ' …') }).map(theme.title) : [];
  const links = steps.slice(0, shownLinks).flatMap((step, index) => renderStep(step, index, report, style));
  const conclusion = cause
    ? [
        ...labeled('cause', formatSentence(cause.text, translations)),
        ...labeled('where', formatWhere(cause.where, translations)),
        ...(cause.fix === undefined ? [] : renderCommandAfter(label('fix'), cause.fix, style)),
      ]
    : diagnosis
      ? []
      : paragraph(describeVerdict(report, style));
  const end = shownLinks === undefined ? conclusion : say('again').map(theme.quiet);
  const chain = [...heading, ...links, ...end, ...renderWhyNotes(report, style)];
  const parts = [renderDiagnosis(diagnosis, style), chain].filter(({ length }) => length > 0);
  return (origin === 'failure' ? parts.reverse() : parts).flatMap((lines, i) => (i > 0 ? ['', ...lines] : lines));
}

/** Renders how far the explanation has looked ahead, the failing check, the other unhealthy objects, and the way back. */
export function renderWhyNotes(
  { cause, seconds, unmet, others = [], suggestsRestore }: WhyReport,
  style: TextStyle,
): string[] {
  const { theme, width, translations } = style;
  const say = (key: string, params = {}): string[] =>
    wrapWords(translations.format(`why.output.${key}`, params), width);
  const commands = others
    .slice(0, maxOthers)
    .flatMap((other) => wrapWords(`cka-lab why ${printable(other)}`, width - 2).map((line) => `  ${line}`));
  return [
    ...(cause && seconds !== undefined ? say('ahead', { seconds }).map(theme.quiet) : []),
    ...(unmet ? ['', ...wrapWords(printable(formatSentence(unmet, translations)), width)] : []),
    ...(others.length > 0 ? ['', ...say('others'), ...commands] : []),
    ...(others.length > maxOthers ? say('more', { count: others.length - maxOthers }) : []),
    ...(suggestsRestore ? say('restore') : []),
  ];
}

function formatWhyJson(report: WhyReport, style: TextStyle): string {
  const { translations } = style;
  const { steps, cause, state, subject = null, others = [], diagnosis } = report;
  const diagnosed = diagnosis && {
    text: describeDiagnosis(diagnosis, translations),
    where: formatPhrase(diagnosis.where, translations),
  };
  const json = {
    subject,
    state,
    steps: steps.map((step) => ({
      text: formatSentence(step.text, translations),
      host: hostOf(step, report),
      command: step.command,
    })),
    cause: cause
      ? {
          text: formatSentence(cause.text, translations),
          where: formatWhere(cause.where, translations),
          fix: cause.fix,
        }
      : (diagnosed ?? null),
    diagnosis: diagnosisFields(diagnosis, translations).diagnosis,
    message: cause || diagnosis ? null : describeVerdict(report, style),
    others,
    unmet: report.unmet && formatSentence(report.unmet, translations),
  };
  return JSON.stringify(json, undefined, 2);
}

/** Returns a sentence if the target does not exist. */
export type WhyFunction = (target: WhyTarget, showsAll: boolean) => WhyReport | Sentence;

/** Returns a function that renders the answer at a width. Throws if the arguments are invalid, or if `why` is not available. */
export function runWhy(
  args: readonly string[],
  explain: WhyFunction,
  translations: Translations,
): (style: TextStyle) => string[] {
  const { target, json, all } = parseWhyArguments(args, translations);
  const report = explain(target, all || json);
  if ('key' in report) throw new Error(printable(formatSentence(report, translations)));
  return (style) => (json ? [formatWhyJson(report, style)] : renderWhy(report, style));
}
