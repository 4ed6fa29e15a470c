// Every action that changes several files. After a failure at any of its file operations, the lab home must be
// completely in the old state or completely in the new one.
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, onTestFinished, vi } from 'vitest';
import { replaceCluster } from '#app/cluster/switch.ts';
import { workHostOf } from '#cluster/state.ts';
import { writeFile } from '#linux/host/index.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { findFinalCheckSeed } from '../../../practice/session/finalChecks/seeds.ts';
import { captureDirectory, type DirectoryImage, interceptFileOperations, restoreDirectory } from './faultyDisk.ts';
import { clusterTime, createTinyCluster, LabHome, scenario } from './labHome.ts';

const finalCheckSeed = findFinalCheckSeed('gen-rbac-1-507', 'solution.sh');

type Action = (home: LabHome) => unknown;

/** Leaves work in the cluster, the kubeconfig and the working directory, so that losing any of it is noticed. */
function work(home: LabHome, name: string, place?: string): void {
  home.changeCluster(name);
  appendFileSync(join(home.path, 'kubeconfig'), `# ${name}\n`);
  if (place === undefined) return;
  mkdirSync(join(home.store.directoryOf(place), 'notes'));
  for (const file of ['answer.txt', 'notes/draft.txt']) writeFileSync(join(home.store.directoryOf(place), file), name);
}

const inSandbox: Action = (home) => {
  replaceCluster(home.lease, { state: createTinyCluster() });
  work(home, 'sandbox');
};
const inLab: Action = (home) => {
  inSandbox(home);
  home.session.start('wl-first');
  work(home, 'lab', 'wl-first');
};
const inSecondAttempt: Action = (home) => {
  inLab(home);
  home.session.reset();
  work(home, 'again', 'wl-first');
};
const startFinalCheck: Action = ({ session, store }) => {
  // A generated task needs a whole cluster.
  store.createCluster = initialClusterState;
  session.finalChecks.start(finalCheckSeed);
};
const inFinalCheck: Action = (home) => {
  inSandbox(home);
  startFinalCheck(home);
  work(home, 'repair');
};
const inScenario: Action = (home) => {
  inSandbox(home);
  home.session.play(scenario);
  home.session.leaveIntro();
};
const inTutorial: Action = (home) => {
  inSandbox(home);
  home.session.tutorial.enter('tiny');
};
const atSecondStep: Action = (home) => {
  inTutorial(home);
  home.session.tutorial.move(1);
};
const inExam: Action = (home) => {
  inSandbox(home);
  home.session.exam.start('mock-x', { practice: true });
};
const atTask =
  (...tasks: number[]): Action =>
  (home) => {
    inExam(home);
    for (const n of tasks) {
      home.session.exam.open(n);
      work(home, `task-${n}`, `exam/0${n}`);
    }
  };
const inPause: Action = (home) => {
  atTask(1)(home);
  home.session.exam.pause();
};

export const actions: [name: string, arrange: Action, act: Action][] = [
  ['starting a lab', inSandbox, ({ session }) => session.start('wl-first')],
  ['starting another lab', inLab, ({ session }) => session.start('wl-second')],
  ['starting a scenario', inLab, ({ session }) => session.play(scenario)],
  ['resetting a lab', inLab, ({ session }) => session.reset()],
  ['retrying', inSecondAttempt, ({ session }) => session.reviews.retry(1, 1)],
  ['stopping a lab', inLab, ({ session }) => session.stop()],
  ['starting another final check', inFinalCheck, startFinalCheck],
  ['submitting a final check', inFinalCheck, ({ session }) => session.submit()],
  ['passing a step', inScenario, ({ session }) => session.check(() => ({ points: 100, passed: true, results: [] }))],
  ['skipping a step', inScenario, ({ session }) => session.skipStep()],
  ['opening a step of a tutorial', inTutorial, ({ session }) => session.tutorial.move(1)],
  [
    'restarting a tutorial',
    atSecondStep,
    ({ session, lease }) => session.tutorial.restart(() => replaceCluster(lease, { state: createTinyCluster() })),
  ],
  ['starting an exam', inLab, ({ session }) => session.exam.start('mock-x')],
  ['opening the first task', inExam, ({ session }) => session.exam.open(1)],
  ['switching to a new task', atTask(1), ({ session }) => session.exam.open(2)],
  ['returning to a task', atTask(1, 2), ({ session }) => session.exam.open(1)],
  ['displaying another task', atTask(1), ({ session }) => session.exam.display(2)],
  ['connecting to a task that is not displayed', atTask(1, 2), ({ session }) => session.exam.connect(1)],
  [
    'logging out of the host of a suspended task',
    atTask(1, 2),
    ({ session }) =>
      session.exam.terminal.changeSuspended(1, ({ state }) =>
        writeFile(workHostOf(state), '/root/.bash_history', 'ls\n'),
      ),
  ],
  ['pausing an exam', atTask(1), ({ session }) => session.exam.pause()],
  ['resuming an exam', inPause, ({ session }) => session.exam.resume()],
  ['canceling an exam', atTask(1, 2), ({ session }) => session.exam.cancel()],
  ['finishing an exam', atTask(1, 2), ({ session }) => session.exam.finish()],
];

let root: string;

function setUpTest(): void {
  root = mkdtempSync(join(tmpdir(), 'transactions-'));
  // With a clock that stands still, an action has the same result each time.
  vi.useFakeTimers({ toFake: ['Date'], now: clusterTime() });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(root, { recursive: true, force: true });
  });
}

export function withHome<Result>(image: DirectoryImage, action: (home: LabHome) => Result): Result {
  const path = mkdtempSync(join(root, 'home-'));
  restoreDirectory(path, image);
  const result = action(new LabHome(path));
  rmSync(path, { recursive: true });
  return result;
}

/** Runs an action that must not print a warning, such as one about a damaged file. */
const runQuietly = (action: () => void): void => expect(interceptFileOperations(action)).toBe('');

export function prepare(arrange: Action, act: Action) {
  setUpTest();
  const image = withHome([], (home) => {
    runQuietly(() => arrange(home));
    return captureDirectory(home.path);
  });
  const before = withHome(image, (home) => home.describe());
  const after = withHome(image, (home) => {
    runQuietly(() => act(home));
    return home.describe();
  });
  expect(after).not.toEqual(before);
  let count = 0;
  /** Asserts that the home is in one of the two states, and returns which. */
  const inspect = (home: LabHome): 'old' | 'new' => {
    let found = before;
    runQuietly(() => {
      // Any kind of command may come first: kubectl, one that saves progress, or one that only reads it.
      const turn = count++ % 3;
      const cluster = turn === 0 ? home.describeClusterInUse() : undefined;
      if (turn === 1) home.session.progress.setGoal({ minutes: 45 });
      found = home.describe();
      if (turn === 0) expect(cluster).toEqual(found.cluster);
      if (turn === 1) expect(home.store.readProgress().goal).toEqual({ minutes: 45 });
    });
    if (isDeepStrictEqual(found, before)) return 'old';
    expect(found).toEqual(after);
    return 'new';
  };
  const expectRepeatable = (home: LabHome): void => {
    runQuietly(() => act(home));
    expect(inspect(home)).toBe('new');
  };
  return { image, inspect, expectRepeatable };
}
