// The open lab, if it has steps. The user checks each step, and the output of its scripts appears in the terminal, as it
// does on Killercoda.
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { OpenLab } from '#practice/session/index.ts';
import {
  formatBlockLabel,
  labPageAt,
  type OpenSteps,
  parsePage,
  renderPage,
  type SetupReport,
  viewedPageOf,
} from '#practice/session/labs/steps.ts';
import { readScenarioOrCourse } from '../../../content/scenarios.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { formatPreflight, formatSetupProblems } from '../../text/setup.ts';
import { renderStepScore } from '../../text/stepScore.ts';
import { stripStyles } from '../../text/width.ts';
import type { LabCommands } from '../lab/commands.ts';
import { resetAction } from '../lab/start.ts';
import { whyAction } from '../lab/why.ts';
import { liveAction } from '../work/actions.ts';
import type { TaskText } from '../work/fit.ts';
import { formatStepPosition } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { createTaskCommand, WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';
import { courseScreen } from './course.tsx';

type OpenScenario = OpenLab & OpenSteps;

/** Another window can move to the next step, so the position is read this often, in milliseconds. */
const positionInterval = 900;

const formatSetup = (app: App, { output, problems }: SetupReport): string[] => [
  ...(output === '' ? [] : [output]),
  ...formatSetupProblems(problems, app.deps.translations),
];

function print({ tabs }: WorkTerminals, lines: readonly string[]): void {
  if (lines.length > 0) tabs.current.printMessage(lines.join('\n'));
}

/** Completes the current page if possible. Returns the lines to print. */
function advance(app: App): { passed: boolean; lines: string[] } {
  const { session, size } = app;
  const before = session.opened();
  if (before.steps?.isFinished) return { passed: true, lines: [] };

  const firstSetup = session.leaveIntro();
  if (firstSetup) return { passed: true, lines: formatSetup(app, firstSetup) };

  const score = session.check();
  const lines = score.results.length > 0 ? renderStepScore(score, before, app.textStyle(size.columns)) : [];
  return { passed: session.opened().steps?.page !== before.steps?.page, lines };
}

/** The viewed page with its folded sections, and the actions that unfold them and type its commands. */
function usePage(open: OpenScenario, viewed: number, panes: Panes, { tabs }: WorkTerminals) {
  const app = useApp();
  const [folds, setFolds] = useState<Readonly<Record<number, number>>>({});
  const [typed, setTyped] = useState({ viewed, number: 0 });
  const isCurrent = viewed === open.steps.page;
  const isEmptyFinish = viewed > open.steps.count && !open.lab.finish;
  const { title, text = '' } =
    (isEmptyFinish ? { title: undefined, text: app.translate('steps.done') } : labPageAt(open.lab, viewed)) ?? {};
  const unfolded = folds[viewed] ?? (isCurrent ? open.hintsShown.length : 0);
  const parsed = useMemo(() => parsePage(text), [text]);
  const note = app.translate('steps.folded');
  const { markdown: body, blocks } = useMemo(() => renderPage(parsed, unfolded, note, true), [parsed, unfolded, note]);
  const markdown = title === undefined || body.startsWith('#') ? body : `## ${title}\n\n${body}`;
  const last = typed.viewed === viewed ? typed.number : 0;
  const task: TaskText = {
    markdown,
    render({ width, theme }) {
      const styleLabel = (label: string): string =>
        (label === formatBlockLabel(last) ? theme.chosen : theme.key)(label);
      const lines = renderMarkdown(markdown, width, theme).map((line) => line.replace(/\[\u25ba\d+\]/g, styleLabel));
      return { lead: [], context: [], body: lines };
    },
  };
  const typeBlock = (direction: -1 | 1): void => {
    const block =
      direction > 0
        ? (blocks.find(({ number }) => number > last) ?? blocks[0])
        : (blocks.findLast(({ number }) => number < last) ?? blocks.at(-1));
    if (!block) return;
    setTyped({ viewed, number: block.number });
    panes.change({ revealed: formatBlockLabel(block.number), taskFirst: undefined });
    tabs.current.typeBlock(block);
    if (block.action === 'copy') app.copy(block.code);
  };
  const hasFolded = unfolded < parsed.folds.length;
  const unfold = (): void => {
    const count = hasFolded ? unfolded + 1 : 0;
    if (isCurrent && count > open.hintsShown.length) app.session.hint();
    setFolds({ ...folds, [viewed]: count });
    panes.change({ revealed: count > 0 ? '▾' : undefined, taskFirst: undefined, isTaskWhole: true });
  };
  const typing: Action[] = [
    { name: 'steps.type', key: 'insert', keys: ['alt-e'], keyLabel: 'Shift-Tab', priority: 9, run: () => typeBlock(1) },
    { name: 'steps.typePrevious', key: 'insertPrevious', isUnlisted: true, run: () => typeBlock(-1) },
  ];
  const fold: Action = {
    name: hasFolded ? 'steps.unfold' : 'steps.fold',
    key: 'hint',
    priority: hasFolded ? 8 : undefined,
    run: () => app.busy('', unfold),
  };
  const actions = [...(blocks.length > 0 ? typing : []), parsed.folds.length > 0 ? fold : whyAction(app, panes)];
  return { task, actions, unfold: hasFolded ? unfold : undefined };
}

function leaveAction(app: App, { lab }: OpenScenario): Action {
  const directory = lab.source?.course;
  const showCourse = (): void => {
    const found = directory === undefined ? undefined : readScenarioOrCourse(directory);
    if (found && 'course' in found) app.show(courseScreen(app, found.course));
    else app.navigate('home');
  };
  return {
    name: directory === undefined ? 'home' : 'steps.course',
    key: 'back',
    priority: 4,
    run: () => app.busy('', showCourse),
  };
}

/** The action that leads on: to the next page, or after the last one, back to the course. */
function forwardAction(
  app: App,
  open: OpenScenario,
  terminals: WorkTerminals,
  viewNext: (() => void) | undefined,
): Action {
  const keys = { key: 'next', keys: ['enter'], isMain: true, priority: 10 } as const;
  if (viewNext) return { name: 'steps.next', ...keys, run: viewNext };
  if (open.steps.isFinished) return { ...leaveAction(app, open), ...keys };
  const isCheck = open.lab.checks.length > 0;
  const run = (): void =>
    app.busy(app.translate(isCheck ? 'lab.checking' : 'steps.opening'), () => print(terminals, advance(app).lines));
  if (isCheck) return { name: 'steps.check', key: 'grade', isMain: true, priority: 10, run };
  // A step cannot be opened again, so a stray Enter must not leave one that has work to do.
  return { name: 'steps.next', ...keys, ...(open.steps.page > 0 && { keys: [] }), run };
}

function listOtherActions(app: App, open: OpenScenario, viewed: number): Action[] {
  const { lab, steps } = open;
  const skip = (): void => app.busy(app.translate('steps.opening'), () => app.session.skipStep());
  const skipAction: Action = {
    name: 'steps.skip',
    key: 'skip',
    run: () => app.confirm(app.translate('steps.skip'), skip),
  };
  return [
    ...(viewed === steps.page && lab.checks.length > 0 ? [skipAction] : []),
    resetAction(app, lab),
    { ...leaveAction(app, open), ...(viewed > steps.count && { priority: undefined }) },
    liveAction(app, app.screen.requests?.latest),
  ];
}

function listCommands(app: App, task: LabCommands['task'], unfold: (() => void) | undefined): LabCommands {
  const check: LabCommands['check'] = (isTerminal) => {
    const { passed, lines } = advance(app);
    const stdout = lines.map((line) => `${line}\n`).join('');
    return { status: passed ? 0 : 1, stdout: isTerminal ? stdout : stripStyles(stdout) };
  };
  const hint: LabCommands['hint'] = () => {
    if (!unfold) throw new Error(app.translate('steps.noHints'));
    unfold();
    return { status: 0 };
  };
  return { check, next: check, hint, task };
}

function formatPosition(app: App, { count, page }: OpenScenario['steps'], viewed: number): string {
  if (viewed === 0 || viewed > count) return app.translate(viewed === 0 ? 'steps.intro' : 'steps.finished');
  return formatStepPosition(app, viewed, page - 1, count);
}

/** `isNew` is false if the terminal was restored, and so already shows the output of the setup. */
function Scenario({ initial, terminals, isNew }: { initial: OpenScenario; terminals: WorkTerminals; isNew: boolean }) {
  const app = useApp();
  const read = (): OpenScenario | undefined => {
    const found = app.session.exam.isRunning ? undefined : app.session.current();
    return found?.steps && found.lab.id === initial.lab.id ? { ...found, steps: found.steps } : undefined;
  };
  const [open] = useSession(initial, read, positionInterval);
  const { lab, steps } = open;
  const { translations } = app.deps;
  const position = viewedPageOf(steps);
  const [reread, setReread] = useState({ position, viewed: position });
  const viewed = reread.position === position ? reread.viewed : position;
  const view = (page: number) => (): void => setReread({ position, viewed: page });
  const panes = usePanes(viewed, { isTaskWhole: true });
  const { task, actions, unfold } = usePage(open, viewed, panes, terminals);
  const announced = useRef(isNew ? undefined : position);
  useLayoutEffect(() => {
    if (announced.current === position) return;
    if (announced.current !== undefined) for (const terminal of terminals.tabs.all) terminal.applyLoginChanges();
    // The saved report of the first step repeats the introduction's, so `advance` prints that step's own.
    const isPrinted = announced.current === 0;
    announced.current = position;
    if (!isPrinted) print(terminals, formatSetup(app, steps.setup));
    if (steps.setup.problems.length > 0) app.showMessage(app.translate('steps.setupFailed'));
  });

  const previous: Action = { name: 'steps.previous', key: 'previous', priority: 5, run: view(viewed - 1) };
  return (
    <WorkScreen
      terminals={terminals}
      panes={panes}
      task={task}
      label={app.translate('work.labels.scenario')}
      title={lab.title}
      note={() => formatPosition(app, steps, viewed)}
      actions={[
        forwardAction(app, open, terminals, viewed < steps.page ? view(viewed + 1) : undefined),
        ...actions,
        ...(viewed > (lab.intro ? 0 : 1) ? [previous] : []),
        ...listOtherActions(app, open, viewed),
      ]}
      commands={listCommands(app, createTaskCommand(app, panes, task), unfold)}
      about={['help.steps']}
      notices={[
        ...(lab.source ? formatPreflight(lab.source, translations) : []),
        ...formatSetupProblems(steps.setup.problems, translations),
      ]}
    />
  );
}

export function scenarioScreen(app: App, open: OpenScenario): AppScreen {
  const isNew = app.session.terminal() === undefined;
  const terminals = openTerminals(app);
  return {
    ticks: true,
    showsCluster: true,
    requests: terminals.requests,
    isOfLab: true,
    view: () => <Scenario initial={open} terminals={terminals} isNew={isNew} />,
    close: () => terminals.tabs.close(),
  };
}
