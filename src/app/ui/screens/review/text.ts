// The parts of a review, as the review screen and `cka-lab review` show them. All recorded text is made printable here.
import { printable } from '#practice/session/labs/index.ts';
import {
  type AttemptReview,
  isFailureStatus,
  type ReviewedCheck,
  type ReviewedCommand,
  type Slip,
} from '#practice/session/review/index.ts';
import { renderCodeLines } from '../../text/code.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { formatCount } from '../../text/inlineText.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { extractScriptCommands } from '../pager/solution.ts';

const toLines = (text: string): string[] => printable(text).replaceAll('\t', '  ').trimEnd().split('\n');

/** Wraps text with a hanging indent after a mark of one column. */
const renderNote = (mark: string, text: string, width: number): string[] =>
  wrapSpans([{ text: printable(text) }], width - 2).map((line, i) => `${i === 0 ? mark : ' '} ${line}`);

const slipNames: Readonly<Record<Slip['kind'], string>> = {
  namespace: 'Wrong namespace',
  host: 'Wrong host',
  name: 'Wrong name',
  file: 'Wrong file',
  unverified: 'Not verified',
};

function describeStep({ kind, line, continued }: ReviewedCommand): string {
  if (kind === 'save') return `(saved ${line})`;
  if (kind === 'files') return `(changed ${line} in the working directory)`;
  if (kind === 'background') return '(background job)';
  if (kind === 'client') return `(API client: ${line})`;
  return continued ? `(continued) ${line}` : line;
}

const hostOf = ({ host }: ReviewedCommand): string => printable(host ?? 'local');

export function formatReviewTitle({ title, exam }: AttemptReview): string {
  return printable(exam ? `${exam.title}, task ${exam.task}: ${title}` : title);
}

export function renderHeadline(review: AttemptReview, width: number, theme: Theme): string[] {
  const { points, time, commands, slips, retryOf, inProgress, notices } = review;
  const failed = commands.filter(({ status }) => isFailureStatus(status)).length;
  const facts = [
    `${formatClockDuration(time.total)} (target ${formatClockDuration(time.target)})`,
    formatCount(commands.filter(({ kind, continued }) => kind === 'command' && !continued).length, 'command'),
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(slips.length > 0 ? [formatCount(slips.length, 'slip')] : []),
    ...(inProgress && points !== 100 ? ['in progress'] : []),
    ...(retryOf ? [`retry of attempt ${retryOf.attempt} from command ${retryOf.command}`] : []),
  ];
  const style = points === 100 ? theme.success : theme.warning;
  const score = points === null ? 'No score' : `${points} of 100 points`;
  return [
    ...wrapSpans([{ text: score, style }, { text: ` · ${facts.join(' · ')}` }], width),
    ...notices.flatMap((text) => wrapSpans([{ text, style: theme.warning }], width)),
  ];
}

/** The most important event of a command, as one character. */
function markOf({ slips }: AttemptReview, { number, passed, broke, status }: ReviewedCommand, theme: Theme): string {
  if (broke.length > 0) return theme.failure('✗');
  if (passed.length > 0) return theme.success('✓');
  return isFailureStatus(status) || slips.some(({ command }) => command === number) ? theme.warning('!') : ' ';
}

/** Renders the heading of the command list, and a row for each command. */
export function renderCommandRows(review: AttemptReview, width: number, theme: Theme): string[] {
  const { commands } = review;
  const numberWidth = String(commands.length).length;
  const timeWidth = Math.max(4, ...commands.map(({ at }) => formatClockDuration(at).length));
  const hostWidth = Math.max(4, ...commands.map((command) => hostOf(command).length));
  const formatRow = (number: string, time: string, host: string, line: string, result: string): string =>
    alignLeftRight(
      `${number.padStart(numberWidth)}  ${time.padStart(timeWidth)}  ${fitToWidth(host, hostWidth)}  ${line}`,
      result,
      width,
    );
  return [
    theme.quiet(formatRow('#', 'time', 'host', 'command', 'points')),
    ...commands.map((command) => {
      const [first, ...more] = toLines(describeStep(command));
      const points = command.changed ? String(command.points ?? '?') : '';
      return formatRow(
        String(command.number),
        formatClockDuration(command.at),
        hostOf(command),
        `${first}${more.length > 0 ? ' …' : ''}`,
        ` ${markOf(review, command, theme)} ${points.padStart(3)}`,
      );
    }),
  ];
}

/** Renders what happened with a command. Empty if nothing did. */
export function renderCommandNotes(
  review: AttemptReview,
  { number, passed, broke, status, kind }: ReviewedCommand,
  width: number,
  theme: Theme,
): string[] {
  const titleOf = (id: string): string => review.checks.find((check) => check.id === id)?.title ?? id;
  const isOwn = ({ command }: { command: number }): boolean => command === number;
  const notes: (readonly [mark: string, text: string])[] = [
    ...review.slips
      .filter(isOwn)
      .map(({ kind, message }) => [theme.warning('!'), `${slipNames[kind]}. ${message}`] as const),
    ...broke.map((id) => [theme.failure('✗'), `Stopped passing: ${titleOf(id)}`] as const),
    ...passed.map((id) => [theme.success('✓'), `Started to pass: ${titleOf(id)}`] as const),
  ];
  if (isFailureStatus(status)) notes.push([theme.warning('!'), `Failed with exit status ${status}.`]);
  if (kind === 'command' && status === null) notes.push(['·', 'Interrupted, or still running.']);
  for (const { line, drill } of review.shorter.filter(isOwn))
    notes.push([theme.accent('→'), `Shorter: ${line} (drill ${drill})`]);
  return notes.flatMap(([mark, text]) => renderNote(mark, text, width));
}

/** Renders a whole command with its notes and its input. */
export function renderCommandDetails(
  review: AttemptReview,
  command: ReviewedCommand,
  width: number,
  theme: Theme,
): string[] {
  const { at, duration, status, points, inputs } = command;
  const facts = [
    `Host: ${hostOf(command)}.`,
    `Time: ${formatClockDuration(at)}.`,
    ...(duration === null ? [] : [`Duration: ${formatClockDuration(duration)}. Exit status: ${status}.`]),
    ...(points === null ? [] : [`Score afterward: ${points} of 100.`]),
  ];
  return [
    ...renderCodeLines(toLines(describeStep(command)), width, theme),
    '',
    ...wrapSpans([{ text: facts.join(' ') }], width),
    ...renderCommandNotes(review, command, width, theme),
    ...inputs.flatMap(({ name, text }) => [
      '',
      theme.strong(name === '-' ? 'Standard input' : toLines(name).join(' ')),
      ...renderCodeLines(toLines(text), width, theme, 'yaml'),
    ]),
  ];
}

export const renderSolution = ({ solution }: AttemptReview, width: number, theme: Theme): string[] =>
  solution === null
    ? wrapSpans([{ text: 'Hidden until you solve this lab or view its solution.', style: theme.quiet }], width)
    : renderCodeLines(extractScriptCommands(printable(solution)), width, theme);

function renderCheck({ title, outcome, command, findings }: ReviewedCheck, width: number, theme: Theme): string[] {
  const descriptions = {
    passed: command === null ? 'passed' : `passed with command ${command}`,
    intact: 'held throughout',
    broken: `broken by command ${command}`,
    'never reached': 'never reached',
    failed: 'failed',
    unknown: 'not graded',
  };
  const holds = outcome === 'passed' || outcome === 'intact';
  const mark = outcome === 'unknown' ? '?' : holds ? theme.success('✓') : theme.failure('✗');
  return [
    ...renderNote(mark, `${title}: ${descriptions[outcome]}`, width),
    ...findings
      .slice(0, 1)
      .flatMap(({ expected, found }) =>
        renderNote(' ', `Expected: ${expected}. Found: ${found}`, width).map(theme.quiet),
      ),
  ];
}

function describeTime({ time }: AttemptReview): string[] {
  const parts = {
    'reading and typing': time.other,
    editor: time.editor,
    documentation: time.docs,
    'running commands': time.commands,
  };
  const shares = Object.entries(parts).map(([name, duration]) => `${formatClockDuration(duration)} ${name}`);
  const pause = time.longestPause;
  return [
    `${formatClockDuration(time.total)} in total: ${shares.join(', ')}.`,
    ...(pause && pause.duration >= 1000
      ? [`Longest pause: ${formatClockDuration(pause.duration)}, before command ${pause.before}.`]
      : []),
  ];
}

const describeFaults = ({ faults }: AttemptReview): string[] =>
  faults.map(({ fault, evidence, repair, timeToRepair }) => {
    const when = ({ at, command }: { at: number; command: number }) =>
      `${formatClockDuration(at)} (command ${command})`;
    const shown = evidence ? `evidence first shown at ${when(evidence)}` : 'no evidence recognized in your output';
    const later = timeToRepair === null ? '' : `, ${formatClockDuration(timeToRepair)} later`;
    return `${fault}: ${shown}; ${repair ? `repaired at ${when(repair)}${later}` : 'no repair confirmed'}.`;
  });

/** Renders the sections about the whole attempt, each after an empty line. */
export function renderSummary(review: AttemptReview, width: number, theme: Theme): string[] {
  const list = (texts: readonly string[]): string[] => texts.flatMap((text) => renderNote('•', text, width));
  const failed = review.commands.filter(({ status }) => isFailureStatus(status));
  const sections = {
    Checks: review.checks.flatMap((check) => renderCheck(check, width, theme)),
    Faults: list(describeFaults(review)),
    Slips: list(
      review.slips.map(({ kind, command, message }) => `${slipNames[kind]} in command ${command}. ${message}`),
    ),
    'Failed commands': list(
      failed.map(({ number, line, status }) => `Command ${number}, exit status ${status}: ${line.split('\n')[0]}`),
    ),
    'Shorter commands': list(
      review.shorter.map(({ command, line, drill }) => `Command ${command}: ${line} (drill ${drill})`),
    ),
    Time: list(describeTime(review)),
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length > 0 ? ['', theme.strong(title), ...lines] : [],
  );
}
