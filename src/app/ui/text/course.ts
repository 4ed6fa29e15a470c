// Renders a beginner's course as a table: for each tutorial, whether it is learned, practiced and proven.
import type { Translations } from '#practice/i18n/index.ts';
import type { Readiness, TutorialCount, TutorialStanding } from '#practice/progress/study/index.ts';
import { formatWeekday } from './dates.ts';
import { renderMark } from './glyphs.ts';
import { countLevels } from './levels.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { translateContent } from './titles.ts';
import { alignRight, fitToWidth, truncateToWidth, widthOf } from './width.ts';

export const describeTutorialCount = ({ count, skipped, total }: TutorialCount, translations: Translations): string =>
  translations.format(skipped > 0 ? 'home.tutorialCountWithSkipped' : 'home.tutorialCount', {
    count: count - skipped,
    skipped,
    total,
  });

/** For the last tutorial's result: the levels of the skills in each domain, and what the plan has from now on. */
export function renderCourseEnd({ domains, skills }: Readiness, { translations, width }: TextStyle): string[] {
  const rows = domains.map(({ domain }) => ({
    label: translations.format(`home.domains.${domain}`),
    counts: translations.format('course.end.levels', countLevels(skills.filter((skill) => skill.domain === domain))),
  }));
  const labelWidth = Math.max(...rows.map(({ label }) => widthOf(label)));
  const learned = rows.map(({ label, counts }) => `  ${fitToWidth(label, labelWidth)}  ${counts}`);
  const outlook = wrapText(translations.format('course.end.outlook'), width - 2).map((line) => `  ${line}`);

  return [...learned, '', ...outlook];
}

interface CourseRow {
  number: string;
  title: string;
  /** One for each column. */
  cells: readonly string[];
}

const columns = ['learned', 'practiced', 'proven'] as const;

/** The share of the other visible tutorials that precede the next one. */
const earlierShare = 0.8;
const numberWidth = 4;
const titleStart = 2 + numberWidth + 1;

const formatTitle = ({ tutorial: { id, title } }: TutorialStanding, translations: Translations): string =>
  translateContent(translations, `tutorialText.${id}.title`, title);

function renderProof({ proof }: TutorialStanding, today: number, { theme, translations }: TextStyle): string {
  if (!proof) return renderMark('none', theme);
  if (proof.kind === 'won') return renderMark('passed', theme);
  if (proof.kind === 'lost')
    return `${renderMark('failed', theme)} ${translations.format('home.states.lost-test', { points: Math.floor(proof.points) })}`;

  const weekday = formatWeekday(proof.day, translations);
  return theme.quiet(translations.format(proof.day === today ? 'course.testDue' : 'course.testOn', { weekday }));
}

function renderCells(standing: TutorialStanding, today: number, style: TextStyle): string[] {
  const { learned, practiced } = standing;
  const { theme, translations } = style;
  const tick = renderMark('passed', theme);
  const withHelp = practiced ? translations.format('course.withHelp') : renderMark('none', theme);
  return [
    learned === 'finished' ? tick : translations.format('home.states.skipped'),
    practiced === 'alone' ? tick : withHelp,
    renderProof(standing, today, style),
  ];
}

function summarizeEarlier(earlier: readonly TutorialStanding[], { translations }: TextStyle): CourseRow {
  const counts = [
    earlier.filter(({ learned }) => learned === 'finished'),
    earlier.filter(({ practiced }) => practiced === 'alone'),
    earlier.filter(({ proof }) => proof?.kind === 'won'),
  ];
  return {
    number: `1-${earlier.length}`,
    title: translations.format('course.earlier'),
    cells: counts.map(({ length: count }) => translations.format('course.count', { count, total: earlier.length })),
  };
}

/** The tutorials that get a row of their own. Those before and after them share one row each, if they are several. */
function findWindow(total: number, next: number, height: number): { start: number; end: number } {
  const shown = height - 2;
  const start = next - Math.round((shown - 1) * earlierShare);
  if (total <= height) return { start: 0, end: total };
  if (start <= 1) return { start: 0, end: shown + 1 };
  return start + shown >= total - 1 ? { start: total - shown - 1, end: total } : { start, end: start + shown };
}

/** `heading` is the start of the panel's title line, with the names of the columns. `height` must be at least 3. */
export function renderCourse(
  course: readonly TutorialStanding[],
  { today, height }: { today: number; height: number },
  style: TextStyle,
): { heading: string; lines: string[] } {
  const { theme, translations, width } = style;
  const next = course.findIndex(({ learned }) => !learned);
  const { start, end } = findWindow(course.length, next, height);
  const toRow = (standing: TutorialStanding, index: number): CourseRow => {
    const number = String(index + 1);
    const title = formatTitle(standing, translations);
    if (standing.learned) return { number, title, cells: renderCells(standing, today, style) };
    if (index > next) return { number, title: theme.quiet(title), cells: [] };
    return { number, title: theme.strong(title), cells: [theme.strong(translations.format('course.next'))] };
  };
  const rows = [
    ...(start > 0 ? [summarizeEarlier(course.slice(0, start), style)] : []),
    ...course.slice(start, end).map((standing, i) => toRow(standing, start + i)),
  ];

  const names = columns.map((column) => translations.format(`map.cells.${column}`));
  const widths = names.map((name, x) =>
    Math.max(widthOf(name) + 3, ...rows.map(({ cells }) => widthOf(cells[x] ?? '') + (x < columns.length - 1 ? 2 : 0))),
  );
  const room = Math.max(1, width - titleStart - 2 - widths.reduce((sum, one) => sum + one));
  const titleWidth = Math.min(room, Math.max(...course.map((one) => widthOf(formatTitle(one, translations)))));
  const lines = rows.map(({ number, title, cells }) => {
    const text = cells.map((cell, x) => fitToWidth(cell, widths[x] ?? 0)).join('');
    return `  ${theme.quiet(alignRight(number, numberWidth))} ${fitToWidth(title, titleWidth)}  ${text}`.trimEnd();
  });

  const later = course.slice(end).map((standing) => formatTitle(standing, translations));
  const more = translations.format('course.more', { count: later.length, titles: later.join(' · ') });
  if (later.length > 0) lines.push(' '.repeat(titleStart) + theme.quiet(truncateToWidth(more, width - titleStart)));

  const addRule = (text: string, length: number): string =>
    `${text} ${theme.quiet('─'.repeat(Math.max(0, length - widthOf(text) - 2)))} `;
  const title = addRule(theme.strong(translations.format('course.title')), titleStart + titleWidth + 2);
  const labels = names.map((name, x) => (x < columns.length - 1 ? addRule(name, widths[x] ?? 0) : name));
  return { heading: title + labels.join(''), lines };
}
