// Tests the ticks of a lab on a real session. The jobs run in this process, as JSON, and a test can hold them back.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { decodeHelpJob, decodeTickJob, encodeHelpJob, encodeTickJob } from '#app/background/messages.ts';
import type { Lab } from '#practice/labs/index.ts';
import { enterTest } from '#practice/session/labs/enter.ts';
import { runHelpJob } from '#practice/session/ticks/helpJob.ts';
import { runTickJob } from '#practice/session/ticks/job.ts';
import { waitUntil } from '../../until.ts';
import { AttemptFixture } from '../store/attempts/fixture.ts';
import { reviewLabs } from '../store/attempts/reviewLab.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

const create = (size = 'large'): string => `kubectl create cm offers -n shop --from-literal=size=${size}`;
const resize = (size: string): string => `kubectl patch cm offers -n shop -p '{"data":{"size":"${size}"}}'`;
const answer = 'echo done > answer.txt';

const base = reviewLabs[0] as Lab;
const [offers, file, prices] = base.checks;
const items = [
  'Create the ConfigMap `offers` with `size: large`.',
  'Write `done` to `~/answer.txt`.',
  'Keep `shop`.',
  'Verify it.',
];
const itemized: Lab = {
  ...base,
  skills: ['configmaps'],
  task: items.map((text, i) => `${i + 1}. ${text}\n`).join(''),
  // The text of the second hint is a part of the first.
  hints: ['Use kubectl create.', 'Use'],
  hintChecks: [['offers'], ['answer']],
  solution: `${create()}\n${answer}\n`,
  checks: [
    {
      ...offers,
      items: [1],
      conditions: [{ that: 'object.data.size == "large"', expect: 'large', found: 'object.data.size' }],
    },
    { ...file, items: [2], weight: 20 },
    {
      id: 'shop',
      kind: 'object',
      title: 'It exists',
      weight: 10,
      resource: 'namespaces',
      name: 'shop',
      conditions: [],
      items: [3],
    },
    prices,
  ] as readonly object[] as Lab['checks'],
};

const throughJson = <Value,>(value: Value): Value => JSON.parse(JSON.stringify(value));

const refuseLock = (): never => expect.unreachable('a job must not take a lock');

/** Runs the jobs that prepare help, which other tests leave to the app. */
function runHelpJobs({ deps, fixture }: Awaited<ReturnType<typeof openLab>>) {
  const help = { started: 0, ended: 0, isHeld: false };
  deps.background.runHelpJob = async (job) => {
    const message = throughJson(encodeHelpJob(job));
    help.started += 1;
    await waitUntil(() => !help.isHeld);

    const lockless = { ...fixture.store, readProgress: refuseLock, withCluster: refuseLock };
    const prepared = throughJson(runHelpJob(lockless, decodeHelpJob(message)));
    help.ended += 1;
    return prepared;
  };
  return help;
}

async function openLab(lab = itemized, isTest = false) {
  const fixture = new AttemptFixture([lab, reviewLabs[1] as Lab]);
  const { session, store } = fixture;
  if (isTest) enterTest(store, lab);
  else session.start(lab.id);

  const openTabs = () => ({ hasUnopened: () => false, open: () => ({ shell: fixture.openShell(), discard() {} }) });
  const window = openTestApp(80, 24, { session, openTabs, now: () => Date.now() });
  const jobs = { goals: [] as string[], isHeld: false, isBroken: false };
  window.deps.background.runTickJob = async (job) => {
    const message = throughJson(encodeTickJob(job));
    jobs.goals.push(job.goal);
    await waitUntil(() => !jobs.isHeld);

    const lockless = { ...store, readProgress: refuseLock, withCluster: refuseLock };
    return jobs.isBroken ? {} : throughJson(runTickJob(lockless, decodeTickJob(message)));
  };
  window.app.work('lab', lab.id);
  await waitForStableFrame();

  const wait = async (seconds = 0): Promise<void> => {
    fixture.wait(seconds);
    window.app.screen.tick?.();
    await waitForStableFrame();
  };
  return {
    ...{ ...window, fixture, session, jobs, wait },
    /** Runs the lines in another window. */
    async run(...lines: string[]): Promise<void> {
      for (const line of lines) {
        await fixture.type(line);
        await wait();
      }
    },
    marks: () => [...window.frame().matchAll(/^ (.) \d\. /gm)].map(([, mark]) => mark).join(''),
    status: () => /^─ 1 base ─+ ?(.*?) ?─$/m.exec(window.frame())?.[1],
    panel: () => /^ (Check|Hint|Solution)\b.*─/m.exec(window.frame())?.[1],
    shown: () => window.frame().replace(/\d:\d\d/, 'M:SS'),
    saved: () => store.readProgress().attempts.map(({ points, time }) => [points, Math.floor(time / 60_000)]),
  };
}

it('ticks typed work, holds back what was true from the start, and offers the result', {
  tags: ['nightly'],
}, async () => {
  const { type, marks, shown, frame, saved, status } = await openLab();
  expect(marks()).toBe('··· ');

  await type(`${create()}\r`);
  await waitUntil(() => marks() === '✓·· ');
  expect(shown()).toMatchSnapshot('first item');
  expect(saved()).toEqual([]);

  await type(`${answer}\r`);
  await waitUntil(() => status() === '✓ Solved');
  expect(shown()).toMatchSnapshot('solved');

  await type('\r');
  expect(frame()).toMatch(/✓ Solved in .*Your first solved lab, without hints\n +◧ ConfigMaps: not yet → practiced\n/s);
});

it('offers Enter only when no command would get it', async () => {
  const { type, run, status, frame } = await openLab();
  const footer = () => frame().trimEnd().split('\n').at(-1);
  await type('cat\r');
  await run(create(), answer);
  await waitUntil(() => status() === '✓ Solved');
  expect(footer()).not.toContain('Enter');

  await type(keys.ctrlC);
  await waitUntil(() => footer()?.includes('Enter  Result') === true);
});

it('grades nothing for a read, and once more a minute after a change', { tags: ['nightly'] }, async () => {
  const { run, wait, jobs } = await openLab();
  jobs.goals = [];
  await run('kubectl get cm -A', 'kubectl delete cm missing', 'cd /tmp');
  await wait(61);
  expect(jobs.goals).toEqual([]);

  await run(create());
  for (const seconds of [61, 61, 61]) await wait(seconds);
  expect(jobs.goals).toEqual(['score', 'score']);
});

it('grades the end of a long command, and a file in the working directory', { tags: ['nightly'] }, async () => {
  const { run, wait, marks, session } = await openLab();
  await run(`touch notes; sleep 1.5; ${create()}`);
  expect(marks()).toBe('✓·· ');

  writeFileSync(join(session.opened().directory, 'answer.txt'), 'done\n');
  await wait();
  expect(marks()).toBe('✓✓✓ ');
});

it('queues only the newest state, and records the solve once, with the time of its command', {
  tags: ['nightly'],
}, async () => {
  const { run, wait, jobs, saved, type, frame } = await openLab();
  await run(create());
  await wait(120);
  Object.assign(jobs, { isHeld: true, goals: [] });
  await run(answer);
  await wait(180);
  await run('touch a', 'touch b');
  jobs.isHeld = false;
  await waitUntil(() => jobs.goals.includes('recovery'));
  expect(jobs.goals).toEqual(['score', 'score', 'recovery']);

  await type(keys.f2);
  expect(saved()).toEqual([[100, 2]]);
  expect(frame()).toContain('◧ ConfigMaps: not yet → practiced');
});

type LabWindow = Awaited<ReturnType<typeof openLab>>;

it.each<[string, (window: LabWindow) => unknown]>([
  ['a reset', ({ session }) => session.reset()],
  ['another lab', ({ session }) => session.start('wl-offers-2')],
  ['a change in another window', ({ fixture }) => fixture.type(resize('small'))],
  ['quitting', ({ app }) => app.close()],
])('records nothing from a job that is outdated by %s', { tags: ['nightly'] }, async (_, interfere) => {
  const window = await openLab();
  await window.run(create());
  window.jobs.isHeld = true;
  await window.run(answer);
  await interfere(window);
  window.jobs.isHeld = false;
  await waitForStableFrame();

  expect(window.saved()).toEqual([]);
});

it('reports a broken constraint, and keeps a solve that no longer passes', { tags: ['nightly'] }, async () => {
  const { run, marks, status, saved } = await openLab();
  const setPrice = (price: number): string => `kubectl patch cm prices -n shop -p '{"data":{"apple":"${price}"}}'`;
  await run(setPrice(4), create());
  expect(status()).toBe('');

  await run(answer);
  expect([marks(), status(), saved()]).toEqual(['✓✓✓ ', '~ All items pass, but a constraint fails.', []]);

  await run(setPrice(3), resize('small'));
  expect([marks(), status(), saved().length]).toEqual(['·✓· ', '~ Solved earlier, but it no longer passes.', 1]);
});

const runSlowPod = (seconds: number): string =>
  `kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"web","image":"nginx","readinessProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":${seconds}}}]}}'`;

/** Also requires the Pod `web` to be ready within two minutes. */
const withReadyPod = {
  ...itemized,
  checks: [
    ...itemized.checks.map((check) => (check.items?.[0] === 2 ? { ...check, weight: 10 } : check)),
    {
      ...{ id: 'web', kind: 'converge', title: 'It is ready', weight: 10, items: [4], within: 120 },
      ...{ resource: 'pods', namespace: 'default', name: 'web' },
      conditions: [{ that: 'object.status.containerStatuses[0].ready', expect: 'a ready container' }],
    },
  ] as readonly object[] as Lab['checks'],
};

it('says that the cluster needs time, until the requirements hold', { tags: ['nightly'] }, async () => {
  const { run, wait, status, jobs } = await openLab(withReadyPod);
  await run(runSlowPod(90), create(), answer);
  await waitUntil(() => jobs.goals.includes('recovery'));
  await waitForStableFrame();

  await wait(60);
  expect(status()).toBe('✓ Solved. The cluster needs time to catch up.');
  await wait(60);
  expect(status()).toBe('✓ Solved');
});

it('does not wait for anything that the task does not require', { tags: ['nightly'] }, async () => {
  const { run, status, jobs } = await openLab();
  await run(runSlowPod(90), create(), answer);
  await waitUntil(() => jobs.goals.includes('recovery'));
  await waitForStableFrame();
  expect(status()).toBe('✓ Solved');
});

it('ticks a repair that takes effect late at the next command, and stays idle until then', {
  tags: ['nightly'],
}, async () => {
  const { run, wait, marks, jobs, saved } = await openLab(withReadyPod);
  await run(runSlowPod(240), create(), answer);
  await wait(61);
  jobs.goals = [];
  for (const seconds of [100, 100]) await wait(seconds);
  expect([marks(), jobs.goals]).toEqual(['✓✓··', []]);

  await run('kubectl get pods');
  await waitUntil(() => marks() === '✓✓✓✓');
  expect(saved().map(([points]) => points)).toEqual([100]);
});

it.each<[string, (window: LabWindow) => unknown]>([
  ['another lab', ({ session }) => session.start('wl-offers-2')],
  ['a reset', ({ session }) => session.reset()],
  ['the sandbox', ({ session }) => session.stop()],
])('records the grade of changed work that is left for %s', { tags: ['nightly'] }, async (_, leave) => {
  const window = await openLab();
  const { fixture, run, session } = window;
  fixture.store.gradesLeftWork = true;
  await run('kubectl get cm -A');
  session.reset();
  expect(window.saved()).toEqual([]);

  window.app.closeWork();
  window.app.work('lab', itemized.id);
  await window.wait(5);
  await run(create());
  await leave(window);
  expect(fixture.store.readProgress().attempts).toMatchObject([{ lab: itemized.id, points: 80, ticked: true }]);
});

it('keeps what is still true of a check, and closes it when its item changes', { tags: ['nightly'] }, async () => {
  const { run, type, marks, panel, frame } = await openLab();
  await run(create('small'));
  await type(keys.f2);
  await run('touch notes');
  expect([panel(), marks().slice(0, 2)]).toEqual(['Check', '××']);

  await run(answer);
  expect([panel(), marks().slice(0, 2), /\d of 3/.exec(frame())?.[0]]).toEqual(['Check', '×✓', '2 of 3']);

  await run(resize('medium'));
  expect([panel(), marks()]).toEqual([undefined, '·✓✓ ']);
});

it('keeps a hint until its item passes, and the solution after that', { tags: ['nightly'] }, async () => {
  const { run, type, panel } = await openLab();
  await type(keys.f3);
  await run(answer, create('small'));
  expect(panel()).toBe('Hint');

  await run('rm answer.txt', resize('large'));
  expect(panel()).toBeUndefined();

  await type(keys.f4, '\r');
  await run(answer);
  expect(panel()).toBe('Solution');
});

const long = { ...itemized, task: itemized.task.replace('\n', `${' It has many details.'.repeat(70)}\n`) };

it('scrolls a long task to a new tick', async () => {
  const { run, marks } = await openLab(long);
  expect(marks()).toBe('·');

  await run(answer);
  expect(marks()).toBe('✓· ');
});

it('keeps the item of a hint in view when a tick arrives late', { tags: ['nightly'] }, async () => {
  const { run, type, frame, marks, panel, jobs } = await openLab(long);
  jobs.isHeld = true;
  await run(`${create('small')}; ${answer}`);
  await type(keys.f3);
  jobs.isHeld = false;
  await waitUntil(() => /LAB.*━╸/.test(frame()));
  await waitForStableFrame();

  expect([panel(), marks()]).toEqual(['Hint', '·']);
});

it('drops the ticks if the jobs fail, and still checks on request', { tags: ['nightly'] }, async () => {
  const { run, type, marks, jobs, saved } = await openLab();
  await run(create());
  jobs.isBroken = true;
  await run(answer);
  expect([marks(), saved()]).toEqual(['··· ', []]);

  await type(keys.f2);
  expect(saved().map(([points]) => points)).toEqual([100]);
});

it('ticks a test only once it continues as a lab', { tags: ['nightly'] }, async () => {
  const { run, type, marks, jobs, saved } = await openLab(itemized, true);
  await run(create());
  expect([marks(), jobs.goals]).toEqual(['', []]);

  await type(keys.f2, '\r', '\r');
  await run(answer);
  expect([marks(), saved().map(([points]) => points)]).toEqual(['✓✓✓ ', [80, 100]]);
});

describe('a check', () => {
  async function openCountingLab() {
    const window = await openLab();
    const check = vi.spyOn(window.session, 'check');
    /** For each check: whether it got the score of a tick. */
    return { ...window, listReused: () => check.mock.calls.map(([known]) => known !== undefined) };
  }

  it('takes the grade of a solve, however old it is', { tags: ['nightly'] }, async () => {
    const { run, wait, type, frame, status, listReused } = await openCountingLab();
    await run(create(), answer);
    await waitUntil(() => status() === '✓ Solved');
    await wait(30);
    await type(keys.f2);

    expect(frame()).toContain('✓ Solved in');
    expect(listReused()).toEqual([true]);
  });

  it('takes a failing grade only while it is recent', { tags: ['nightly'] }, async () => {
    const { run, fixture, type, frame, jobs, listReused } = await openCountingLab();
    await run(create('small'));
    jobs.goals = [];
    await type(keys.f2);
    expect(frame()).toMatch(/Found +small/);
    expect(jobs.goals).toEqual([]);

    fixture.wait(20);
    await type(keys.f2);
    await waitUntil(() => listReused().length === 2);
    expect([jobs.goals, listReused()]).toEqual([['score'], [true, true]]);
  });

  it('waits for the running job, however long it takes', { tags: ['nightly'] }, async () => {
    const { run, fixture, type, jobs, frame, listReused } = await openCountingLab();
    jobs.isHeld = true;
    await run(create('small'));
    await type(keys.f2);
    expect(listReused()).toEqual([]);

    fixture.wait(20);
    jobs.isHeld = false;
    // The panel of the wait has the same title as the result.
    await waitUntil(() => /Found +small/.test(frame()));
    expect(listReused()).toEqual([true]);
  });

  it('grades by itself if the job fails, or if a command that has made a change is still running', {
    tags: ['nightly'],
  }, async () => {
    const { run, fixture, type, jobs, listReused } = await openCountingLab();
    jobs.isBroken = true;
    await run(create('small'));
    await type(keys.f2);

    jobs.isBroken = false;
    await run(answer);
    const running = fixture.type(`${resize('large')}; sleep 2`);
    await waitUntil(() => fixture.session.reviews.openTicks(itemized)?.readChanges()?.isChanging === true);
    await type(keys.f2);
    await running;
    expect(listReused()).toEqual([false, false]);
  });
});

describe('prepared help', () => {
  it('is prepared once after a pause, and saved only when the user asks', { tags: ['nightly'] }, async () => {
    const lab = await openLab();
    const help = runHelpJobs(lab);
    const readSaved = () => lab.fixture.store.attempts?.readDiagnosis(1)?.diagnosis?.kind;
    await lab.run(create('small'));
    expect(help.started).toBe(0);

    await lab.wait(4);
    await waitUntil(() => help.ended === 1);
    await lab.wait();
    expect([help.started, readSaved()]).toEqual([1, undefined]);

    lab.deps.background.runReviewJob = () => expect.unreachable('the diagnosis is known');
    await lab.type(keys.f2);
    expect([lab.panel(), help.started, readSaved()]).toEqual(['Check', 1, 'mistake']);
    expect(lab.frame()).toContain('small');
  });

  it('lets the user type while a hint is computed', { tags: ['nightly'] }, async () => {
    const lab = await openLab();
    const help = runHelpJobs(lab);
    await lab.run(create('small'));
    help.isHeld = true;
    await lab.type(keys.f3, 'echo typed$((1 + 1))\r');
    await waitUntil(() => lab.frame().includes('typed2'));
    expect(lab.frame()).toContain('Looking for a hint...');

    help.isHeld = false;
    await waitUntil(() => lab.session.opened().hintsShown.length === 1);
    await waitForStableFrame();
    expect([lab.panel(), lab.frame().includes('Looking for')]).toEqual(['Hint', false]);
  });

  it('counts no hint if the user changes the work while it is computed', { tags: ['nightly'] }, async () => {
    const lab = await openLab();
    const help = runHelpJobs(lab);
    await lab.run(create('small'));
    help.isHeld = true;
    await lab.type(keys.f3);
    await waitUntil(() => lab.panel() === 'Hint');
    await lab.run(resize('large'));

    help.isHeld = false;
    await waitUntil(() => help.ended > 0);
    await lab.wait();
    expect([lab.panel(), lab.session.opened().hintsShown]).toEqual([undefined, []]);
  });
});
