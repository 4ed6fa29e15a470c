// Tests the drill screens as whole frames, with real drills and a shell in simulated time.
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { readDrills } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import type { AppShell } from '#app/ui/appDeps.ts';
import { startDrills } from '#app/ui/screens/drill/start.ts';
import { renderVerdict } from '#app/ui/text/drillFeedback.ts';
import { drillGroups } from '#practice/labs/index.ts';
import { DrillRunner } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { generousLimits } from '#practice/terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { keys, openTestApp, pauseTyping } from './window.tsx';

const ids = ['dr-run-pod', 'dr-uncordon', 'dr-priorityclass', 'dr-edit-readiness-probe', 'dr-edit-liveness-probe'];
const sizes = [
  [80, 24],
  [140, 45],
] as const;

async function openRound(columns: number, rows: number, name = 'scheduling', language = 'en', offered = ids) {
  const window = openTestApp(columns, rows, { translations: loadTranslations(language) });
  const { app, deps } = window;
  const drills = readDrills().filter(({ id }) => offered.includes(id));
  const store = createMemorySessionStore([], initialClusterState, () => deps.clock.now, { drills });
  const runner = new DrillRunner(store);
  Object.assign(deps.session, { drills: runner });
  const run: AppShell['run'] = (line, outlet, recorded) => {
    store.drillSlot.withCluster((cluster) => {
      const terminal = createTerminal(cluster);
      const program = terminal.script(line, { out: outlet.write, err: outlet.write });
      runInSimulatedTime(
        recorded ? terminal.observer.log(recorded.effects, program) : program,
        cluster,
        {},
        generousLimits,
      );
    });
    const ignore = (): void => {};
    const done = Promise.resolve({ status: 0, unread: '' });
    return { input: ignore, endInput: ignore, interrupt: ignore, suspend: ignore, done };
  };
  Object.assign(deps.shell, { run });
  startDrills(app, name);
  await window.type('');
  /** Enters a line after `seconds`. `NAME` stands for the first name in the goal. */
  const enter = (seconds: number, line: string): Promise<void> => {
    deps.clock.now += seconds * 1000;
    return window.type(`${line.replace('NAME', /`(.*?)`/.exec(runner.view().goal)?.[1] ?? '')}\r`);
  };
  const solution = (): string => runner.view().result?.solution?.[0]?.text ?? '';
  return { ...window, runner, enter, solution };
}

it('waits for Enter before the timer of the first round starts', async () => {
  const { frame, type, runner, deps } = await openRound(80, 24);
  deps.clock.now += 60_000;
  await type('ignored');
  expect(frame()).toMatchSnapshot();
  await type('\r');
  deps.clock.now += 2000;
  expect(runner.view()).toMatchObject({ id: 'dr-uncordon', n: 1, elapsed: 2000 });
});

it.each(sizes)(
  'runs a round of the announced length without function keys at %dx%d',
  { tags: ['nightly'] },
  async (columns, rows) => {
    const { frame, type, enter, solution } = await openRound(columns, rows);
    await type('\r');
    await enter(7, 'kubectl patch node NAME -p \'{"spec":{"unschedulable":false}}\'');
    expect(frame()).toMatchSnapshot('shorter command');
    await type('\r');
    await enter(5, 'k create pc NAME --value=1');
    expect(frame()).toMatchSnapshot('near miss');
    await type(keys.menu, 's');
    expect(frame()).toMatchSnapshot('practice');
    const withSolution = frame();
    await type(keys.escape, `${keys.menu}s`);
    expect(frame()).toBe(withSolution);
    await enter(5, solution());
    expect(frame()).toContain('1 of 2 solved');
  },
);

it('opens a new shell on Ctrl-D, and ends the round on F6', async () => {
  const { frame, type, enter } = await openRound(80, 24);
  await type('\r');
  await enter(1, '?');
  await enter(1, '?');
  expect(frame()).toContain('The drill returns in the next round.');
  await type('\x04');
  expect(frame()).toContain('The last shell exited, so this is a new one.');
  await type(keys.f6);
  expect(frame()).toContain('× None solved');
});

it('waits while the user reads a result, and then shows only the new goal', async () => {
  const { frame, type, enter, runner, deps } = await openRound(80, 24);
  await type('\r');
  await enter(1, 'kubectl uncordon NAME');
  deps.clock.now += 60_000;
  await type('ignored');
  expect(runner.view()).toMatchObject({ id: 'dr-uncordon', phase: 'finished' });
  await type('\r');
  expect(runner.view()).toMatchObject({ id: 'dr-priorityclass', elapsed: 0 });
  expect(frame()).toMatchSnapshot();
});

it('continues at once on a clean terminal if there is nothing to read', async () => {
  const { frame, type, enter } = await openRound(80, 24);
  await type('\r');
  await enter(3, 'k uncordon NAME');
  expect(frame()).toMatchSnapshot();
});

it.each(['dr-edit-tabs', 'dr-lookup-daemonset'])('shows the answer of %s as a diff that scrolls', async (id) => {
  const { frame, type, enter } = await openRound(80, 24, id, 'en', [id]);
  await type('\r');
  await enter(1, '?');
  expect(frame()).toMatchSnapshot('first page');
  await type('\x1b[6~');
  expect(frame()).toMatchSnapshot('second page');
});

it('shows a wrong line with the right one, and Enter repeats a round that was started from Drills', async () => {
  const { frame, type, enter, runner, app } = await openRound(80, 24, 'dr-priorityclass');
  app.origin = 'drills';
  const value = /value (\d+)/.exec(runner.view().goal)?.[1];
  await enter(3, 'k create pc NAME --value 7');
  await enter(3, 'k delete pc NAME');
  await enter(3, `k create pc NAME --value ${value}`);
  expect(frame()).toMatchSnapshot('verdict');
  await type('\r');
  await pauseTyping(app);
  expect(frame()).toMatchSnapshot('result');
  await type('\r');
  expect(runner.view()).toMatchObject({ id: 'dr-priorityclass', phase: 'solving' });
});

it('has the marks of a sprint in its header, and no speed for one that was abandoned', async () => {
  const offered = ['dr-uncordon', 'dr-delete-fast'];
  const { frame, type, enter, runner, app } = await openRound(80, 24, 'sprint', 'en', offered);
  app.origin = 'drills';
  expect(frame().replace(/\s+/g, ' ')).toContain('F4 skips to the next goal. The solutions come at the end.');
  await type('\r');
  const [name, namespace] = [...runner.view().goal.matchAll(/`(.*?)`/g)].map(([, word]) => word);
  await enter(4, `k uncordon ${name}; k delete po ${name} -n ${namespace} --now`);
  expect(frame()).toMatchSnapshot('play');
  await type(keys.f6);
  expect(frame()).toMatchSnapshot('result');
});

it('scores a drill with a hint as skipped in a sprint, and practices it on Tab', async () => {
  const { frame, type, enter, runner, app } = await openRound(80, 24, 'sprint', 'en', ['dr-uncordon']);
  app.origin = 'drills';
  await type(keys.f3);
  expect(frame()).toMatchSnapshot('hint');
  await enter(4, 'k uncordon NAME');
  await pauseTyping(app);
  expect(frame()).toMatchSnapshot('result');
  await type('\t');
  expect([runner.lastRound, runner.view().id]).toEqual(['missed', 'dr-uncordon']);
});

it('gives the groups the same English titles as the CLI', () => {
  const titles = Object.keys(drillGroups).map((group) => loadTranslations('en').format(`drills.groups.${group}`));
  expect(titles).toEqual(Object.values(drillGroups));
});

it('runs a round in Korean', async () => {
  const { frame, type, enter } = await openRound(140, 24, 'scheduling', 'ko');
  await type('\r');
  await enter(1, 'k uncordon nowhere');
  await enter(9, 'kubectl uncordon NAME');
  expect(frame()).toMatchSnapshot();
});

it('keeps the marks below their words when a solution wraps', () => {
  const text = 'k run kiosk --image=nginx --port=80 --expose';
  const solution = [
    {
      text,
      marks: [
        [0, 1],
        [36, 44],
      ] as const,
    },
  ];
  const result = {
    drill: '',
    title: '',
    done: true,
    time: 9000,
    par: 15,
    keys: 54,
    fewestKeys: 45,
    inPar: true,
    missed: false,
    isBest: true,
    solution,
  };
  const view = {
    id: '',
    title: '',
    goal: '',
    par: 15,
    isRepeat: false,
    isPracticed: false,
    hasHint: false,
    n: 1,
    elapsed: 0,
    missing: [],
    result,
  };
  expect(
    renderVerdict(
      { ...view, phase: 'finished' },
      { width: 36, theme: plainTheme, translations: loadTranslations('en') },
    ),
  ).toEqual([
    '✓ 9.0 s, personal best (target 15 s)',
    '· 54 keystrokes, possible in 45',
    '  k run kiosk --image=nginx \\',
    '  ^',
    '    --port=80 --expose',
    '              ^^^^^^^^',
  ]);
});

it('skips a drill that needs the internet with one key', async () => {
  const { frame, type } = await openRound(80, 24, 'dr-lookup-kustomization', 'en', ['dr-lookup-kustomization']);
  expect(frame()).toContain('^G k Skip');

  await type(`${keys.menu}k`);
  expect(frame()).toMatch(/Enter {2}End|Next ─/);
});

it('offers no hint after "Not yet" has shown the tip, and repeats nothing in the result of a single drill', async () => {
  const { frame, type, enter, runner } = await openRound(80, 24, 'dr-can-i-list', 'en', ['dr-can-i-list']);
  const [account, namespace] = [...runner.view().goal.matchAll(/`(.*?)`/g)].map(([, name]) => name);
  expect(frame()).toMatch(/F3 +Hint/);
  await enter(5, 'k auth can-i --list > /opt/drill/out.txt');
  expect(frame()).not.toContain('Hint');
  await type(keys.f3);
  expect(frame()).toMatchSnapshot('F3');

  const user = `system:serviceaccount:${namespace}:${account}`;
  await enter(5, `k auth can-i --list -n ${namespace} --as ${user} > /opt/drill/out.txt`);
  await type('\r');
  expect(frame()).toMatchSnapshot('result');
});
