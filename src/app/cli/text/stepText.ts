// The pages of a lab that has steps, as `play`, `task`, `check` and `skip` print them.
import { joinLines } from '#lib/strings.ts';
import type { LabScore } from '#practice/labs/index.ts';
import type { Course } from '#practice/labs/scenarios/course.ts';
import { type OpenLab, printable } from '#practice/session/index.ts';
import { checkScriptsOf, labPageAt, parsePage, renderPage, type SetupReport } from '#practice/session/labs/steps.ts';
import { directoryOfEntry } from '../../content/scenarios.ts';
import { formatUserMessage, quoteShellArgument, substituteInvocation } from '../../system/invocation.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { formatCheckLimits, formatSetupProblems } from '../../ui/text/setup.ts';
import { renderStepScore } from '../../ui/text/stepScore.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';

/** Returns the Markdown of a page, in which the sections that `hint` has not shown are folded. */
export function pageMarkdown({ lab, steps, hintsShown }: OpenLab, page = steps?.page ?? 0, unfoldsAll = false): string {
  const parsed = parsePage(labPageAt(lab, page)?.text ?? '');
  const isCurrent = page === steps?.page;
  const unfolded = unfoldsAll ? parsed.folds.length : isCurrent ? hintsShown.length : 0;
  const note = substituteInvocation(isCurrent ? '(run `cka-lab hint`)' : '(run `cka-lab task --unfold`)');
  return renderPage(parsed, unfolded, note).markdown;
}

export function formatStepHeading({ lab, steps }: OpenLab): string {
  if (!steps || steps.page === 0) return 'Introduction';
  const { page, count, isFinished, skipped } = steps;
  if (isFinished) return skipped.length === 0 ? 'Finished' : `Finished, with ${skipped.length} of ${count} skipped`;
  const title = labPageAt(lab, page)?.title;
  return `Step ${page} of ${count}${title === undefined ? '' : `: ${title}`}`;
}

/** The first page after the introduction is printed together with it. */
export function formatCurrentPage(open: OpenLab, { theme, width }: OutputStyle, unfoldsAll = false): string {
  const render = (page: number): string[] => {
    const lines = renderMarkdown(pageMarkdown(open, page, unfoldsAll), width, theme);
    return lines.length === 0 ? [] : ['', ...lines];
  };
  const { page = 1, count = 0 } = open.steps ?? {};
  return joinLines([
    theme.title(open.lab.title),
    ...(page === 1 ? render(0) : []),
    '',
    theme.title(count === 0 ? 'This scenario has no steps.' : formatStepHeading(open)),
    ...render(page),
  ]);
}

/** What the setup printed and what went wrong in it, followed by an empty line. */
export function formatSetupReport(report: SetupReport | undefined, style: OutputStyle): string {
  if (!report) return '';
  const { theme, translations } = inEnglish(style);
  const lines = [
    ...(report.output ? report.output.split('\n') : []),
    ...formatSetupProblems(report.problems, translations).map((line) => theme.warning(line)),
  ];
  return lines.length === 0 ? '' : joinLines([...lines, '']);
}

function formatNextCommands({ lab, steps }: OpenLab): string {
  const course = lab.source?.course;
  const stop = '`cka-lab stop` to return to the sandbox cluster';
  if (steps?.isFinished && course !== undefined)
    return `Run \`cka-lab play ${printable(quoteShellArgument(course))} --no-app\` to continue the course, or ${stop}.\n`;
  const next = steps?.isFinished ? stop : '`cka-lab check` to complete the step';
  return `Run \`cka-lab ssh${lab.login === undefined ? '' : ` ${lab.login}`}\` to open the terminal, and ${next}.\n`;
}

/** A page that has just opened, after the result of its setup. */
export const formatOpenedPage = (open: OpenLab, style: OutputStyle): string =>
  `${formatSetupReport(open.steps?.setup, style)}${formatCurrentPage(open, style)}\n${formatUserMessage(formatNextCommands(open))}`;

/** `before` is the lab at the step that was checked, and `after` the lab afterward. */
export function formatStepCheck(score: LabScore, before: OpenLab, after: OpenLab, style: OutputStyle): string {
  if (before.steps?.isFinished) return `There are no more steps.\n${formatUserMessage(formatNextCommands(before))}`;
  const result = joinLines(renderStepScore(score, before, inEnglish(style)));
  if (score.passed) return `${result}\n${formatOpenedPage(after, style)}`;
  const isLimited =
    formatCheckLimits(before.lab.source, checkScriptsOf(before.lab), inEnglish(style).translations).length > 0;
  return result + (isLimited ? formatUserMessage('Run `cka-lab skip` to continue with the next step.\n') : '');
}

export function formatCourse(course: Course, completed: readonly string[], { theme }: OutputStyle): string {
  const digits = String(course.entries.length).length;
  const rows = course.entries.map((entry, i) => {
    const mark = completed.includes(directoryOfEntry(course, entry)) ? theme.success('✓') : ' ';
    const note = entry.error === undefined ? '' : ` ${theme.warning(`Cannot be played: ${entry.error}.`)}`;
    return `${mark} ${String(i + 1).padStart(digits)}  ${entry.title} ${theme.quiet(`(${printable(entry.path)})`)}${note}`;
  });
  return joinLines([theme.title(course.title), ...rows, '']);
}
