// Runs the items on one cluster: several at once if they are independent, and with a reset where one is needed.
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { DisposableCluster } from './cluster.ts';
import { estimateFootprint, type Footprint, leavesApplicationIntact } from './footprint.ts';
import type { ReplayItem, ReplayTask } from './items.ts';
import type { ReplayOptions } from './options.ts';
import { formatResult, ReplayProgress, type ReplayResult } from './results.ts';
import type { TaskOutcome, TaskRequest } from './task.ts';

interface Job extends Footprint {
  id: string;
  task: ReplayTask;
}

/** An application has this many sets of names. */
const lanes = [0, 1, 2];

function runWorker(request: TaskRequest): Promise<TaskOutcome> {
  const child = fork(fileURLToPath(new URL('./worker.mjs', import.meta.url)));
  child.send(request);
  return new Promise((resolve, reject) => {
    child.once('message', (outcome: TaskOutcome) => resolve(outcome));
    child.once('close', (status) => reject(new Error(`The replay of ${request.lab.id} exited with ${status}.`)));
  });
}

export class ReplayScheduler {
  private readonly progress: ReplayProgress;
  /**
   * For each item, the ways in which it can run. Those that can share the cluster come first, because they are quick, and
   * then those that a run on a single node cannot take over.
   */
  private readonly candidates: readonly Job[];
  /** These differed while others were running. */
  private readonly repeats: Job[] = [];
  private hasDifferences = false;

  constructor(
    private readonly options: ReplayOptions,
    items: readonly ReplayItem[],
    private readonly cluster: DisposableCluster,
  ) {
    this.progress = new ReplayProgress(options.progress, options.results);
    const { versions, nodeNames } = cluster.initial;
    const createJob = ({ id, createTask }: ReplayItem, lane: number): Job => {
      const task = createTask({ versions, lane });
      return { id, task, ...estimateFootprint(task) };
    };
    this.candidates = items
      .filter(({ id }) => !this.progress.isFinished(id))
      .flatMap((item) => {
        const job = createJob(item, 0);
        if (nodeNames.length === 1 ? job.needsWorkers : job.task.lab.profile === 'solo') return [];
        return job.task.fault && !job.isExclusive ? lanes.map((lane) => createJob(item, lane)) : [job];
      })
      .sort((a, b) => Number(a.isExclusive) - Number(b.isExclusive) || Number(b.needsWorkers) - Number(a.needsWorkers));
  }

  /** Returns the exit status. */
  async run(): Promise<number> {
    while (await this.runSharedJobs()) await this.cluster.reset();
    const claimNext = (): Job | undefined => this.candidates.find(({ id }) => this.progress.claim(id));
    for (let job = claimNext(); job;) {
      const { task } = job;
      const isReusable = (await this.runJob(job, true)) && leavesApplicationIntact(task);
      job = claimNext();
      await this.cluster.reset(isReusable && job?.task.fault ? [task.lab.namespace ?? ''] : []);
    }
    for (const job of this.repeats) {
      await this.runJob(job, true);
      await this.cluster.reset();
    }
    return this.hasDifferences ? 1 : 0;
  }

  /** Runs items until the remaining ones need something that only a reset frees. Returns whether any ran. */
  private async runSharedJobs(): Promise<boolean> {
    const held = new Set<string>();
    const running = new Set<Promise<void>>();
    const claimNext = (): Job | undefined =>
      this.candidates.find(
        ({ id, isExclusive, claims }) =>
          !isExclusive && !claims.some((each) => held.has(each)) && this.progress.claim(id),
      );
    const start = async (job: Job): Promise<void> => {
      for (const claim of job.claims) held.add(claim);
      const isReusable = (await this.runJob(job, this.options.jobs === 1)) && leavesApplicationIntact(job.task);
      if (!isReusable && !(await this.cluster.deleteNamespaces(job.namespaces))) return;
      for (const claim of job.claims) if (!job.lastingClaims.includes(claim)) held.delete(claim);
    };
    for (let hasRun = false; ; hasRun = true) {
      while (running.size < this.options.jobs) {
        const job = claimNext();
        if (!job) break;
        const promise: Promise<void> = start(job).then(() => void running.delete(promise));
        running.add(promise);
        // With a single job, the cluster is reset after every item.
        if (this.options.jobs === 1) return promise.then(() => true);
      }
      if (running.size === 0) return hasRun;
      await Promise.race(running);
    }
  }

  /** Returns whether the task is the same. */
  private async runJob(job: Job, isAlone: boolean): Promise<boolean> {
    const { kubeconfig, nodeCommand, maxSleep } = this.options;
    const startedAt = Date.now();
    const { differences, transcript } = await runWorker({ ...job.task, kubeconfig, nodeCommand, maxSleep });
    const [reason] = differences;
    const result: ReplayResult = reason ? { verdict: 'different', reason } : { verdict: 'same' };
    await this.progress.finish(job.id, result, transcript);
    const note = reason && !isAlone ? ', will be repeated alone' : '';
    console.log(`${formatResult(job.id, result)} (${Math.round((Date.now() - startedAt) / 1000)} s${note})`);
    if (note) this.repeats.push(job);
    else this.hasDifferences ||= reason !== undefined;
    return !reason;
  }
}
