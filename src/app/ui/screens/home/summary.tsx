// The day's summary: what was done, which skills moved, the streak, and tomorrow's list.
import type { SkillChange } from '#practice/session/labs/index.ts';
import type { PlanItem } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { bodyHeight, Panel, panelWidth } from '../../frame/screen.tsx';
import { ScrollView, useScroll } from '../../frame/scrollView.tsx';
import { describeStreak } from '../../text/progress.ts';
import { formatSkillState, renderAdvice, renderEstimate } from '../../text/readiness.ts';
import { renderRule } from '../../text/rule.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatSkillTitle } from '../../text/titles.ts';
import { alignLeftRight } from '../../text/width.ts';
import { openLab } from '../lab/start.ts';
import { formatItemRow } from './itemText.ts';
import { isToDo, readToday } from './today.ts';

function readSummary(app: App) {
  const { progress } = app.session;
  return {
    plan: readToday(app),
    tomorrow: progress.tomorrow(),
    changes: progress.skillChanges(),
    readiness: progress.readiness(),
    streak: progress.streak(),
  };
}

type DaySummary = ReturnType<typeof readSummary>;

/** The most skills to list, in a short window and in a tall one. */
const maxChanges = { short: 3, tall: 12 };

function renderChange({ skill, title, before, after }: SkillChange, style: TextStyle): string {
  const { theme, translations, width } = style;
  const wasProven = before === 'proven' || before === 'due';
  const color = after === 'proven' ? theme.success : wasProven ? theme.failure : theme.strong;
  return alignLeftRight(
    formatSkillTitle(translations, { id: skill, title }),
    ` ${formatSkillState(style, before)} → ${color(formatSkillState(style, after))}`,
    width,
  );
}

function renderSummary(app: App, { plan, tomorrow, changes, readiness, streak }: DaySummary, width: number): string[] {
  const { theme, size } = app;
  const style = app.textStyle(width - 2);
  const section = (name: string, note: string, lines: readonly string[]): string[] => [
    '',
    renderRule(theme, width, theme.strong(app.translate(`summary.${name}`)), note),
    ...(lines.length > 0 ? lines : wrapText(app.translate(`summary.empty.${name}`), style.width)).map(
      (line) => `  ${line}`,
    ),
  ];
  const renderItems = (items: readonly PlanItem[]): string[] =>
    items
      .map((item) => formatItemRow(app, item))
      .map(({ text, right = '' }) => alignLeftRight(text, right, style.width));
  const formatTotal = (items: readonly PlanItem[]): string =>
    app.translate('home.minutes', { count: items.reduce((sum, { minutes }) => sum + minutes, 0) });
  const shown = changes.slice(0, size.rows < 36 ? maxChanges.short : maxChanges.tall);
  const shownNote =
    shown.length < changes.length ? app.translate('summary.some', { count: shown.length, total: changes.length }) : '';
  const done = plan.items.filter((item) => !isToDo(item) && item.cause.kind !== 'abandoned');
  return [
    ...section('done', describeStreak(streak, style), renderItems(done)),
    ...section(
      'skills',
      shownNote,
      shown.map((change) => renderChange(change, style)),
    ),
    ...section('tomorrow', formatTotal(tomorrow.items), renderItems(tomorrow.items)),
    ...section('readiness', '', [...renderEstimate(readiness, style), ...renderAdvice(readiness, style)]),
  ];
}

function Summary({ summary }: { summary: DaySummary }) {
  const app = useApp();
  const height = bodyHeight(app.size);
  const spacious = renderSummary(app, summary, panelWidth(app.size.columns));
  const lines = spacious.length > height ? spacious.filter((line) => line !== '') : spacious;
  const scroll = useScroll(lines.length, height);
  const { items, next } = summary.plan;
  const actions = [
    homeAction(app, ['enter']),
    { name: 'menu.progress', letter: 'p', priority: 7, run: () => app.load('progress') },
    ...(next ? [{ name: 'summary.more', letter: 'n', priority: 6, run: () => openLab(app, next.lab) }] : []),
    { name: 'quit', letter: 'q', keys: ['q'], priority: 7, run: () => app.quit() },
    { name: 'scroll', keyLabel: '↑↓', priority: lines.length > height ? 5 : undefined },
  ];
  const title = app.translate(items.some(isToDo) ? 'summary.titleSoFar' : 'summary.title');
  return (
    <Panel title={title} note={scroll.position} actions={actions}>
      <ScrollView lines={lines} scroll={scroll} />
    </Panel>
  );
}

export function summaryScreen(app: App): AppScreen {
  const summary = readSummary(app);
  return { view: () => <Summary summary={summary} /> };
}
