// The task list of the exam in progress, with each task's marks, weight, host, time and opening words.
import { useRef, useState } from 'react';
import type { App, AppScreen } from '../../context.ts';
import { type Action, docsAction, enterAction, homeAction } from '../../frame/actions.ts';
import { useApp, useKeys, useUpcoming } from '../../frame/hooks.ts';
import { List, selectAction } from '../../frame/list.tsx';
import { Panel } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { cancelAction, changeExam, markActions, openTask } from './actions.ts';
import { confirmIfRunning } from './commands.ts';
import { finishAction } from './grading.tsx';
import { formatTaskTable } from './taskText.ts';

/** Digits typed within this many milliseconds form one number. */
const multiDigitTimeout = 1000;

/** Pausing suspends the exam's clusters, so the terminal must be closed first. */
function togglePause(app: App): void {
  const { exam } = app.session;
  const { practice, state } = app.exam.running;
  if (!practice) app.showMessage(app.translate('exam.cannotPause'));
  else if (state === 'paused') changeExam(app, app.translate('exam.resuming'), () => exam.resume());
  else
    confirmIfRunning(app, app.translate('exam.stop.pause'), () =>
      changeExam(app, app.translate('exam.pausing'), () => {
        app.closeWork();
        exam.pause();
      }),
    );
}

/** Esc returns to the open task, if there is one. */
function leaveActions(app: App): Action[] {
  const { current, state } = app.exam.running;
  const home = homeAction(app);
  if (current === undefined || state === 'paused') return [home];
  return [
    { name: 'exam.back', keys: ['escape'], priority: 8, run: () => openTask(app, current) },
    { ...home, keys: ['ctrl-c'], priority: 5 },
  ];
}

/** `n` is the number of the selected task. */
function listActions(app: App, n: number): Action[] {
  const { practice, state } = app.exam.running;
  return [
    state === 'paused' ? enterAction(() => togglePause(app), 'exam.resume') : enterAction(() => openTask(app, n)),
    { ...selectAction, priority: undefined },
    { name: 'exam.number', keyLabel: '0-9' },
    ...markActions(app, n),
    { name: 'exam.notes', key: 'notes', priority: 4, run: () => app.navigate('notepad') },
    docsAction(() => app.docs.open()),
    {
      name: state === 'paused' ? 'exam.resume' : 'exam.pause',
      key: 'pause',
      priority: practice && state !== 'paused' ? 6 : undefined,
      run: () => togglePause(app),
    },
    finishAction(app, 8),
    cancelAction(app, 3),
    ...leaveActions(app),
  ];
}

function ExamTasks() {
  const app = useApp();
  const { exam } = app;
  const { tasks, current } = exam.running;
  const [selected, setSelected] = useState(current ?? 1);
  useUpcoming({ kind: 'examTask', n: selected });

  const typed = useRef({ digits: '', at: 0 });
  // A number selects its task. A digit typed quickly after another extends the number.
  useKeys(({ text }) => {
    if (!/^\d$/.test(text)) return;
    const at = app.deps.now();
    const numbers = at - typed.current.at < multiDigitTimeout ? [typed.current.digits + text, text] : [text];
    const digits = numbers.find((number) => tasks.some(({ n }) => n === Number(number)));
    typed.current = { digits: digits ?? '', at };
    if (digits) setSelected(Number(digits));
  });

  const { head, rows } = formatTaskTable(tasks, (task) => exam.timeOf(task), app.textStyle(app.size.columns - 4));
  const done = tasks.filter((task) => task.answered).length;
  const flagged = tasks.filter((task) => task.flagged).length;
  return (
    <Screen label={app.translate('exam.label')} isGraded actions={listActions(app, selected)}>
      <Panel
        title={app.translate('actions.exam.tasks.label')}
        note={app.translate('exam.summary', { count: tasks.length, done, flagged })}
        isFocused
        fills
      >
        <List
          columns={['fill']}
          header={[head]}
          rows={tasks.map(({ n }, i) => ({ cells: rows.slice(i, i + 1), item: n }))}
          selected={selected}
          onSelect={setSelected}
        />
      </Panel>
    </Screen>
  );
}

export function examScreen(app: App): AppScreen {
  app.exam.enter();
  return { isOfExam: true, view: () => <ExamTasks /> };
}
