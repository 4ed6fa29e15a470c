// Injects a crash, and separately a full disk, at every file operation of every action that changes several files.
// The lab home must then be completely in the old state or completely in the new one.
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { workHostOf } from '#cluster/state.ts';
import { writeFile } from '#linux/host/index.ts';
import { replaceCluster } from '#app/cluster/switch.ts';
import { errorMessage } from '#lib/errors.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { findFinalCheckSeed } from '../../../practice/session/finalChecks/seeds.ts';
import { fullTier } from '../../../sampling.ts';
import {
  captureDirectory,
  crashEverywhere,
  type DirectoryImage,
  fillDiskAt,
  interceptFileOperations,
  restoreDirectory,
} from './faultyDisk.ts';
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

const actions: [name: string, arrange: Action, act: Action][] = [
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
  ['finishing an exam', atTask(1, 2), ({ session }) => session.exam.finish()],
];

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'transactions-'));
  // With a clock that stands still, an action has the same result each time.
  vi.useFakeTimers({ toFake: ['Date'], now: clusterTime() });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(root, { recursive: true, force: true });
});

function withHome<Result>(image: DirectoryImage, action: (home: LabHome) => Result): Result {
  const path = mkdtempSync(join(root, 'home-'));
  restoreDirectory(path, image);
  const result = action(new LabHome(path));
  rmSync(path, { recursive: true });
  return result;
}

/** Runs an action that must not print a warning, such as one about a damaged file. */
const runQuietly = (action: () => void): void => expect(interceptFileOperations(action)).toBe('');

function prepare(arrange: Action, act: Action) {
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

describe.each(actions)('%s', (name, arrange, act) => {
  const isSample = name === 'resetting a lab';
  it('is atomic if the process is killed', async ({ annotate }) => {
    const { image, inspect, expectRepeatable } = prepare(arrange, act);
    const outcomes: string[] = [];
    let lastOld = image;
    const check = (left: DirectoryImage): void => {
      outcomes.push(withHome(left, inspect));
      if (outcomes.at(-1) === 'old') lastOld = left;
    };
    const points = withHome(image, (home) => crashEverywhere(home.path, () => act(home), check));
    expect(outcomes.join(' ')).toMatch(/^(old )+(new ?)+$/);
    withHome(lastOld, expectRepeatable);
    await annotate(`${points} crash points, ${outcomes.length} distinct`);
  });

  for (const [condition, staysFull] of [
    ['stays full', true],
    ['is full for one operation', false],
  ] as const)
    it(`is atomic if the disk ${condition}`, isSample ? {} : fullTier(`${name} ${condition}`), async ({ annotate }) => {
      const { image, inspect, expectRepeatable } = prepare(arrange, act);
      const outcomes: string[] = [];
      const failAt = (home: LabHome, index: number): boolean => {
        const result = fillDiskAt(index, staysFull, () => act(home));
        if (!result) return false;
        const message = result.error === undefined ? undefined : errorMessage(result.error);
        if (message !== undefined) expect(message).toContain('the disk is full');
        expect(result.stderr).toBe('');
        // The app keeps running after an error, and a command does not.
        const outcome = inspect(index % 2 === 0 ? home : new LabHome(home.path));
        expect(outcome, message).toBe(message === undefined || message.includes('The change is saved') ? 'new' : 'old');
        if (outcome === 'old' && index % 16 === 0) expectRepeatable(home);
        outcomes.push(outcome);
        return true;
      };
      while (withHome(image, (home) => failAt(home, outcomes.length)));
      expect(new Set(outcomes)).toEqual(new Set(['old', 'new']));
      await annotate(`${outcomes.length} failed operations`);
    });
});
