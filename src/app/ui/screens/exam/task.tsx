// An exam task with its host, marks and navigation. The task's topic is deliberately not shown.
import type { ExamTask } from '#practice/session/index.ts';
import { isUnwritable } from '../../../system/disk.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { listLinkedPages } from '../../text/task.ts';
import { wrapText } from '../../text/textStyle.ts';
import { describeWrongHost } from '../../text/wrongHost.ts';
import type { TaskText } from '../work/fit.ts';
import { renderTaskLines } from '../work/help.ts';
import { usePanes } from '../work/panes.ts';
import { WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { cancelAction, markActions, openTask } from './actions.ts';
import { connectTask, stopCommands } from './commands.ts';
import { finishAction } from './grading.tsx';
import { formatHostInstructions, formatTaskHeading, formatTaskText, renderDocsLinks } from './taskText.ts';

/** As in the real exam, the task names its host and its documentation pages. `host` is that of the terminal. */
function describeTask(app: App, task: ExamTask, host = ''): TaskText {
  const { translations } = app.deps;
  const warning =
    task.hosts.length > 0 && !task.hosts.includes(host) ? ` · ${app.translate('exam.task.hostWarning')}` : '';
  const links = listLinkedPages(task.lab.docs);
  return {
    markdown: formatTaskText(task, translations),
    links: links.map(({ url }) => url),
    render(style) {
      const lines = renderTaskLines(formatHostInstructions(task, translations) + warning, task.lab.task, style);
      return { ...lines, links: renderDocsLinks(links, style) };
    },
  };
}

function listActions(app: App, { n, flagged, answered }: ExamTask): Action[] {
  const step = (by: -1 | 1): void => {
    const next = app.exam.running.tasks.find((task) => task.n === n + by);
    if (next) openTask(app, next.n);
    else app.showMessage(app.translate(by > 0 ? 'exam.lastTask' : 'exam.firstTask'));
  };
  const isLast = n === app.exam.running.tasks.at(-1)?.n;
  return [
    { name: 'exam.next', key: 'next', isMain: !isLast, priority: isLast ? undefined : 9, run: () => step(1) },
    { name: 'exam.previous', key: 'previous', priority: 3, run: () => step(-1) },
    ...markActions(app, n, flagged ? 'exam.unflag' : 'exam.flag', answered ? 'exam.unmark' : 'exam.done'),
    { name: 'exam.notes', key: 'notes', priority: 2, run: () => app.navigate('notepad') },
    finishAction(app, 3),
    cancelAction(app),
    { name: 'exam.tasks', key: 'back', isMain: isLast, priority: 8, run: () => app.navigate('exam') },
  ];
}

function warnOfWrongHost(app: App, { tabs }: WorkTerminals): void {
  try {
    const wrongHost = app.session.exam.takeWrongHostWarning();
    if (!wrongHost) return;
    const text = describeWrongHost({ wrongHost, hosts: app.exam.current?.hosts ?? [] }, app.deps.translations);
    for (const line of wrapText(`cka-lab: ${text} ${app.translate('report.wrongHost.warning')}`, tabs.current.width))
      tabs.current.printMessage(app.theme.warning(line));
  } catch (error) {
    // On a full disk, the warning follows a later command.
    if (!isUnwritable(error)) throw error;
  }
}

/** The exam's clock reads the session for all screens. */
function ExamTaskScreen({ terminals }: { terminals: WorkTerminals }) {
  const app = useApp();
  const { current, view } = app.exam;
  const panes = usePanes(current?.n);
  if (!current || !view) return null;
  return (
    <WorkScreen
      terminals={terminals}
      panes={panes}
      label={app.translate('work.labels.exam')}
      title={formatTaskHeading(current, view.tasks, app.deps.translations)}
      task={describeTask(app, current, terminals.tabs.current.remoteHost)}
      actions={listActions(app, current)}
      onCommand={() => warnOfWrongHost(app, terminals)}
      about={['help.examTask']}
      isGraded
      allowsBoxes={panes.page !== undefined}
    />
  );
}

export function examTaskScreen(app: App): AppScreen {
  app.exam.enter();
  const terminals = openTerminals(app, (request) => connectTask(app, request));
  return {
    ticks: true,
    showsCluster: true,
    isOfExam: true,
    examTabs: terminals.tabs,
    view: () => <ExamTaskScreen terminals={terminals} />,
    listPages: () => app.session.pages.linkedBy(app.exam.current?.lab.docs ?? []),
    shown: () => app.exam.refresh(),
    close() {
      if (!app.workShell?.isReplaced) stopCommands(app);
      terminals.tabs.close();
    },
  };
}
