// Tests the grades and the prepared help of the open lab, with a fake clock and jobs that end on request.
import { expect, it } from 'vitest';
import { LiveWork } from '#app/session/liveWork.ts';
import type { Lab, LabScore } from '#practice/labs/index.ts';
import type { HelpJob, PreparedHelp } from '#practice/session/ticks/helpTypes.ts';
import type { AttemptTicks } from '#practice/session/ticks/index.ts';
import type { TickJob, TickJobResult } from '#practice/session/ticks/job.ts';

const score: LabScore = { points: 0, passed: false, results: [] };
const diagnosis = { key: 'key', diagnosis: undefined, hasStarted: true, isComplete: true };
const help: PreparedHelp = { diagnosis, searches: { chain: {} } };

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function openWork(lab = { incident: {} } as Lab) {
  const state = { now: 0, version: '1', commands: 0, saved: [] as string[] };
  const jobs: { name: string; end(result: unknown): void }[] = [];
  const queue = <Result>(name: string) => new Promise<Result>((end) => jobs.push({ name, end: end as never }));
  const ticks: Partial<AttemptTicks> = {
    readChanges: () => ({
      version: state.version,
      isChanging: false,
      changedAt: 0,
      commandCount: state.commands,
      subjects: [],
    }),
    readClock: () => state.now,
    identifyWork: () => String(state.commands),
    sendJob: (goal, send) => send({ goal, state: { sim: { now: state.now } } } as TickJob),
    sendHelpJob: (about, send) => send(about as HelpJob),
    adoptDiagnosis: ({ key }) => state.saved.push(key),
    recordTicksShown() {},
    recordSolve: () => true,
  };
  const deps = {
    now: () => state.now,
    catchUp: async () => {},
    runTickJob: () => queue<TickJobResult>('grade'),
    runHelpJob: (job: HelpJob, isUrgent: boolean) =>
      queue<PreparedHelp | undefined>(
        [isUrgent ? 'urgent' : 'ahead', !job.diagnosis && 'diagnosis', job.needsSearches && 'searches']
          .filter(Boolean)
          .join(' '),
      ),
    onChange() {},
    onPass() {},
  };
  const work = new LiveWork(deps, lab, ticks as AttemptTicks);

  /** Ends the oldest job after this many seconds. */
  const finish = async (result: unknown, seconds = 0): Promise<void> => {
    await settle();
    state.now += seconds * 1000;
    jobs.shift()?.end(result);
    await settle();
  };
  work.poll();
  await finish({ score }, 4);

  return { work, state, finish, listJobs: () => jobs.map(({ name }) => name) };
}

it('prepares help once after a pause, and saves it only when the user asks', async () => {
  const { work, state, finish, listJobs } = await openWork();
  work.prepareHelp();
  work.prepareHelp();
  expect(listJobs()).toEqual(['ahead diagnosis searches']);

  await finish(help);
  expect(state.saved).toEqual([]);
  expect(work.requestHints()).toEqual({ results: [], ...help });
  expect([state.saved, listJobs()]).toEqual([['key'], []]);
});

it('uses the results that the user has waited for, however long they take', async () => {
  const { work, state, finish, listJobs } = await openWork();
  state.version = '2';
  const known = work.requestHints();
  await finish({ score }, 100);
  expect(listJobs()).toEqual(['urgent diagnosis searches']);

  await finish(help, 100);
  expect(await known).toEqual({ results: [], ...help });
});

it('counts the age of a result from the end of its job', async () => {
  const { work, state, finish, listJobs } = await openWork();
  work.prepareHelp();
  await finish(help, 50);
  state.now += 30_000;
  const known = work.requestHints();
  await finish({ score });
  expect([await known, listJobs()]).toEqual([{ results: [], ...help }, []]);

  state.now += 31_000;
  void work.requestHints();
  expect(listJobs()).toEqual(['urgent searches']);
});

it("repeats a running preparation with the app's priority, and takes the first result", async () => {
  const { work, finish, listJobs } = await openWork();
  work.prepareHelp();
  const known = work.requestHints();
  void work.requestDiagnosis(score);
  expect(listJobs()).toEqual(['ahead diagnosis searches', 'urgent diagnosis searches']);

  await finish(help);
  expect(await known).toEqual({ results: [], ...help });
});

it('diagnoses again after a command that has failed, and leaves a failed job to its caller', async () => {
  const { work, state, finish, listJobs } = await openWork();
  work.prepareHelp();
  await finish(help);
  state.commands += 1;
  const known = work.requestDiagnosis(score);
  expect(listJobs()).toEqual(['urgent diagnosis']);

  await finish(undefined);
  expect(await known).toBeUndefined();
});

it('keeps a solve current until the user sees it, and waits for the cluster to recover', async () => {
  const { work, state, finish } = await openWork();
  const solved = { ...score, points: 100, passed: true };
  state.version = '2';
  work.poll();
  await finish({ score: solved });
  await finish({ recovery: 30_000 });
  expect(work.isRecovering).toBe(true);

  state.now += 600_000;
  expect([work.unseenSolve, work.readHints()]).toEqual([solved, { results: [] }]);
});

it('grades an old failure again after a command that changes nothing, and keeps it if that job fails', async () => {
  const { work, state, finish, listJobs } = await openWork();
  state.now += 20_000;
  work.poll();
  await settle();
  expect(listJobs()).toEqual([]);

  state.commands += 1;
  work.poll();
  await settle();
  expect(listJobs()).toEqual(['grade']);

  await finish({});
  expect(work.latest?.score).toBe(score);
});
