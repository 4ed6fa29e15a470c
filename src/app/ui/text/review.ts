// The parts of a review, as a result and `cka-lab review` show them. All recorded text is made printable here.
import { deepEqual } from '#lib/json.ts';
import type { MessageParams, Translations } from '#practice/i18n/index.ts';
import { nameExam, placementTest } from '#practice/progress/study/index.ts';
import { printable } from '#practice/session/index.ts';
import {
  type AttemptReview,
  isFailureStatus,
  type ReviewedCheck,
  type ReviewedCommand,
} from '#practice/session/review/index.ts';
import { formatSentence } from '#practice/why/format.ts';
import { renderLabeled } from '../screens/pager/checks.ts';
import { listItemFailures, renderFindings } from '../screens/pager/failures.ts';
import { renderCodeLines } from './code.ts';
import { renderDiagnosis, renderRepair } from './diagnosis.ts';
import { formatClockDuration } from './duration.ts';
import { renderItemLine } from './items.ts';
import { renderMarkdown } from './markdown.ts';
import { formatSlipText } from './slips.ts';
import { hangIndent, renderSection, type TextStyle, wrapText } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { translateContent, translateSentence } from './titles.ts';
import { alignLeftRight, alignRight, fitToWidth, widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

const toLines = (text: string): string[] => printable(text).replaceAll('\t', '  ').trimEnd().split('\n');

/** Wraps text with a hanging indent after a mark of one column. */
const renderNote = (mark: string, text: string, width: number): string[] =>
  hangIndent(`${mark} `, wrapText(printable(text), width - 2));

function describeStep({ kind, line, continued }: ReviewedCommand, translations: Translations): string {
  if (kind !== 'command') return translations.format(`review.step.${kind}`, { line });
  return continued ? translations.format('review.step.continued', { line }) : line;
}

/** The first line of a command, for a list. */
export function formatCommandLine(command: ReviewedCommand, translations: Translations): string {
  const [first, ...more] = toLines(describeStep(command, translations));
  return `${first}${more.length > 0 ? ' …' : ''}`;
}

const hostOf = ({ host }: ReviewedCommand): string => printable(host ?? 'local');

/** A record has only the saved title of its exam. */
export const nameRecordedExam = ({ title }: { title: string }): string =>
  title === placementTest.title ? nameExam(placementTest) : title;

export const formatReviewTitle = ({ title, exam }: AttemptReview, translations: Translations): string =>
  printable(
    exam ? translations.format('review.examTitle', { exam: nameRecordedExam(exam), task: exam.task, title }) : title,
  );

/** An exam task has its own number of points, so its score is a percentage. */
const formatScore = ({ exam }: AttemptReview, points: number, translations: Translations): string =>
  translations.format(exam ? 'review.headline.share' : 'check.total', { points });

export function renderHeadline(review: AttemptReview, { width, theme, translations }: TextStyle): string[] {
  const { points, time, commands, slips, requests, retryOf, inProgress, notices, grading } = review;
  const format = (name: string, params?: MessageParams) => translations.format(`review.headline.${name}`, params);
  const formatIfAny = (name: string, count: number): string[] => (count > 0 ? [format(name, { count })] : []);
  const facts = [
    format('time', { time: formatClockDuration(time.total), target: formatClockDuration(time.target) }),
    format('commands', { count: commands.length }),
    ...formatIfAny('failed', commands.filter(({ status }) => isFailureStatus(status)).length),
    ...formatIfAny('slips', slips.length),
    ...['check', 'hint', 'why', 'solution'].flatMap((name) =>
      formatIfAny(name, requests.filter(({ kind }) => kind === name).length),
    ),
    ...(inProgress && points !== 100 && !grading ? [format('inProgress')] : []),
    ...(retryOf ? [format('retry', retryOf)] : []),
  ];
  const score = points === null ? format('noScore') : formatScore(review, points, translations);
  const progress = grading ? [translations.format('review.progress', { ...grading })] : [];
  const [first = '', ...others] = grading && points === null ? [...progress, ...facts] : [score, ...facts, ...progress];
  return [
    ...wrapSpans([{ text: first, style: theme.strong }, { text: ` · ${others.join(' · ')}` }], width),
    ...notices.flatMap((text) => renderNote(theme.warning('!'), translateSentence(translations, text), width)),
  ];
}

const nameSlip = (kind: AttemptReview['slips'][number]['kind'], translations: TextStyle['translations']): string =>
  formatSlipText(translations, kind === 'host' ? 'machine' : kind, 'title');

const explainSlip = ({ kind, message }: AttemptReview['slips'][number], translations: Translations): string =>
  `${nameSlip(kind, translations)}. ${translateSentence(translations, message)}`;

/** The most important event of a command, as one character. */
function markOf({ slips }: AttemptReview, { number, passed, broke, status }: ReviewedCommand, theme: Theme): string {
  if (broke.length > 0) return theme.failure('×');
  if (passed.length > 0) return theme.success('✓');
  return isFailureStatus(status) || slips.some(({ command }) => command === number) ? theme.warning('!') : ' ';
}

/** Renders the heading of the command list, and a row for each command. */
export function renderCommandRows(review: AttemptReview, { width, theme, translations }: TextStyle): string[] {
  const head = (column: string): string => translations.format(`review.columns.${column}`);
  const { commands } = review;
  const numberWidth = String(commands.length).length;
  const timeWidth = Math.max(4, ...commands.map(({ at }) => formatClockDuration(at).length));
  const hostWidth = Math.max(widthOf(head('host')), ...commands.map((command) => hostOf(command).length));
  const formatRow = (number: string, time: string, host: string, line: string, result: string): string =>
    alignLeftRight(
      `${number.padStart(numberWidth)}  ${alignRight(time, timeWidth)}  ${fitToWidth(host, hostWidth)}  ${line}`,
      result,
      width,
    );
  return [
    theme.quiet(formatRow('#', head('time'), head('host'), head('command'), head(review.exam ? 'share' : 'points'))),
    ...commands.map((command) => {
      const points = command.changed ? String(command.points ?? '?') : '';
      return formatRow(
        String(command.number),
        formatClockDuration(command.at),
        hostOf(command),
        formatCommandLine(command, translations),
        ` ${markOf(review, command, theme)} ${points.padStart(3)}`,
      );
    }),
  ];
}

/** Renders what happened with a command. Empty if nothing did. */
export function renderCommandNotes(
  review: AttemptReview,
  { number, passed, broke, status, kind }: ReviewedCommand,
  { width, theme, translations }: TextStyle,
): string[] {
  const format = (name: string, params?: MessageParams) => translations.format(`review.note.${name}`, params);
  const titleOf = (id: string): string => review.checks.find((check) => check.id === id)?.title ?? id;
  const isOwn = ({ command }: { command: number }): boolean => command === number;
  const notes: (readonly [mark: string, text: string])[] = [
    ...review.slips.filter(isOwn).map((slip) => [theme.warning('!'), explainSlip(slip, translations)] as const),
    ...broke.map((id) => [theme.failure('×'), format('broke', { title: titleOf(id) })] as const),
    ...passed.map((id) => [theme.success('✓'), format('passed', { title: titleOf(id) })] as const),
  ];
  if (isFailureStatus(status)) notes.push([theme.warning('!'), format('failed', { status: String(status) })]);
  if (kind === 'command' && status === null) notes.push(['·', format('interrupted')]);
  for (const { line, drill } of review.shorter.filter(isOwn))
    notes.push([theme.accent('→'), format('shorter', { line, drill })]);
  for (const request of review.requests.filter(isOwn))
    notes.push(['·', format('request', describeRequest(request, translations))]);
  return notes.flatMap(([mark, text]) => renderNote(mark, text, width));
}

const describeRequest = ({ kind, at }: AttemptReview['requests'][number], translations: Translations) => ({
  time: formatClockDuration(at),
  request: translations.format(`review.request.${kind}`),
});

export type CommandAdvice = Pick<AttemptReview, 'slips' | 'shorter'>;

/** Renders the slips and the shorter commands. */
export const renderAdvice = (
  { slips, shorter }: CommandAdvice,
  { width, theme, translations }: TextStyle,
): string[] => [
  ...slips.flatMap((slip) => renderNote(theme.warning('!'), explainSlip(slip, translations), width)),
  ...shorter.flatMap(({ line, drill }) =>
    renderNote(theme.accent('→'), translations.format('review.note.shorter', { line, drill }), width),
  ),
];

/** Renders where and when a command ran, and its result. */
function renderCommandFacts(
  review: AttemptReview,
  command: ReviewedCommand,
  { width, translations }: TextStyle,
): string[] {
  const { at, duration, status, points } = command;
  const end = { duration: formatClockDuration(duration ?? 0), status: String(status) };
  const facts = [
    translations.format('review.note.start', { host: hostOf(command), time: formatClockDuration(at) }),
    ...(duration === null ? [] : [translations.format('review.note.end', end)]),
    ...(points === null
      ? []
      : [translations.format('review.note.score', { score: formatScore(review, points, translations) })]),
  ];
  return wrapText(facts.join(' '), width);
}

/** Renders a whole command with its notes and its input. */
export function renderCommandDetails(review: AttemptReview, command: ReviewedCommand, style: TextStyle): string[] {
  const { width, theme, translations } = style;
  return [
    ...renderCodeLines(toLines(describeStep(command, translations)), width, theme),
    '',
    ...renderCommandFacts(review, command, style),
    ...renderCommandNotes(review, command, style),
    ...command.inputs.flatMap(({ name, text }) => [
      '',
      theme.strong(name === '-' ? translations.format('review.note.input') : toLines(name).join(' ')),
      ...renderCodeLines(toLines(text), width, theme, 'yaml'),
    ]),
  ];
}

function describeOutcome(
  { outcome, command }: Pick<ReviewedCheck, 'outcome' | 'command'>,
  { translations }: TextStyle,
): string {
  const name = outcome === 'never reached' ? 'neverReached' : outcome;
  const key = `review.outcome.${name === 'passed' && command !== null ? 'passedWith' : name}`;

  return translations.format(key, { command: String(command) });
}

function renderCheck(check: ReviewedCheck, style: TextStyle): string[] {
  const { title, outcome, findings } = check;
  const { width, theme, translations } = style;
  const holds = outcome === 'passed' || outcome === 'intact';
  const mark = outcome === 'unknown' ? '?' : holds ? theme.success('✓') : theme.failure('×');
  return [
    ...renderNote(mark, `${title}: ${describeOutcome(check, style)}`, width),
    ...findings
      .slice(0, 1)
      .flatMap((finding) => renderNote(' ', translations.format('review.finding', finding), width)),
  ];
}

/** Only the checks in `shown` have their findings displayed. */
function renderItems(
  items: NonNullable<AttemptReview['items']>,
  shown: readonly ReviewedCheck[],
  style: TextStyle,
): string[] {
  const rows = items.map((row) => ({
    ...row,
    results: row.results.filter(({ id }) => shown.some((check) => check.id === id)),
  }));
  const failures = listItemFailures(rows, {}, style);

  return rows.flatMap((row) => [
    renderItemLine(row, style, row.after ? undefined : describeOutcome(row, style)),
    ...(failures.get(row) ?? []).flatMap((result) => [
      ...(renderFindings(result, style, row)[0] ?? []),
      ...(result.why ? renderLabeled('check.why', result.why, style) : []),
    ]),
  ]);
}

function renderChecks({ items, checks, isSecret }: AttemptReview, style: TextStyle): string[] {
  const shown = checks.filter(({ outcome }) => !isSecret || outcome !== 'never reached');
  const count = checks.length - shown.length;
  const note = style.translations.format('check.concealedInReview', { count });
  return [
    ...(items ? renderItems(items, shown, style) : shown.flatMap((check) => renderCheck(check, style))),
    ...(count > 0 ? renderNote(style.theme.failure('×'), note, style.width) : []),
  ];
}

function describeTime({ time }: AttemptReview, translations: Translations): string[] {
  const { longestPause: pause, ...durations } = time;
  const shares = Object.entries(durations).map(([name, duration]) => [name, formatClockDuration(duration)]);
  return [
    translations.format('review.time', Object.fromEntries(shares)),
    ...(pause && pause.duration >= 1000
      ? [translations.format('review.pause', { ...pause, duration: formatClockDuration(pause.duration) })]
      : []),
  ];
}

function describeFault(
  { fault, evidence, repair, timeToRepair }: AttemptReview['faults'][number],
  translations: Translations,
): string {
  const format = (name: string, params?: MessageParams) => translations.format(`review.fault.${name}`, params);
  const when = ({ at, command }: { at: number; command: number }) => ({ time: formatClockDuration(at), command });
  const shown = evidence ? format('evidence', when(evidence)) : format('noEvidence');
  const later = timeToRepair === null ? '' : `, ${format('later', { duration: formatClockDuration(timeToRepair) })}`;
  const title = translateContent(translations, `content.faults.${fault}`, fault);
  return `${title}: ${shown}; ${repair ? format('repair', when(repair)) + later : format('noRepair')}.`;
}

/** The shortest way to find a fault. Commands are not wrapped, so that they can be copied. */
export function renderChain(
  chain: AttemptReview['faults'][number]['chain'],
  { theme, width, translations }: TextStyle,
): string[] {
  if (!chain) return [];
  const { symptom, steps, cause } = chain;
  const note = (mark: string, text: string): string[] =>
    hangIndent(`${mark} `, wrapText(printable(text), width - 3 - widthOf(mark)));
  const command = (prompt: string, text: string): string[] =>
    text
      .split('\n')
      .map((line, i) => `    ${i === 0 ? theme.quiet(`${prompt}$`) : ' '} ${theme.code(printable(line))}`);
  return [
    translations.format('review.fault.shortest'),
    ...(symptom && symptom !== steps[0]?.command ? command('', symptom) : []),
    ...steps.flatMap((step, i) => [
      ...note(`${i + 1}.`, formatSentence(step.text, translations)),
      ...command(step.host, step.command),
    ]),
    ...(cause ? note(translations.format('why.output.cause'), formatSentence(cause.text, translations)) : []),
  ];
}

/** Renders the sections about the whole attempt, each after an empty line. */
export function renderSummary(review: AttemptReview, style: TextStyle): string[] {
  const { width, translations } = style;
  const format = (name: string, params?: MessageParams) => translations.format(`review.${name}`, params);
  const list = (texts: readonly string[]): string[] => texts.flatMap((text) => renderNote('•', text, width));
  const failed = review.commands.filter(({ status }) => isFailureStatus(status));
  const sections = {
    [review.items ? 'items' : 'checks']: review.grading ? [] : renderChecks(review, style),
    requests: review.requests.flatMap((request) => [
      ...list([
        format(request.command > 0 ? 'request.after' : 'request.first', {
          ...describeRequest(request, translations),
          number: request.command,
        }),
      ]),
      ...(request.text ? renderMarkdown(printable(request.text), width - 2, style.theme) : []).map(
        (line) => `  ${line}`,
      ),
    ]),
    faults: review.faults.flatMap((fault) => [
      ...list([describeFault(fault, translations)]),
      ...renderChain(fault.chain, style).map((line) => `  ${line}`),
    ]),
    slips: list(
      review.slips.map(({ command, kind, message }) =>
        format('item.slip', {
          command,
          kind: nameSlip(kind, translations),
          message: translateSentence(translations, message),
        }),
      ),
    ),
    failed: list(
      failed.map(({ number, line, status }) =>
        format('item.failed', { number, status: String(status), line: line.split('\n')[0] ?? '' }),
      ),
    ),
    shorter: list(review.shorter.map((shorter) => format('item.shorter', { ...shorter }))),
    time: list(describeTime(review, translations)),
  };
  const isRepeated = review.faults.some(({ chain }) => deepEqual(chain?.cause?.where, review.chain?.cause?.where));
  const diagnosis = [
    ...renderDiagnosis(review.diagnosis, style, review.isSubmitted),
    ...renderChain(isRepeated ? null : review.chain, style),
    ...renderRepair(review.diagnosis, style),
  ];
  return [
    ...(diagnosis.length > 0 ? ['', ...diagnosis] : []),
    ...Object.entries(sections).flatMap(([name, lines]) => renderSection(format(`section.${name}`), lines, style)),
  ];
}
