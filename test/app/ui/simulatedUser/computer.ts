// The simulated user's computer: a lab home with a clock, the app, the command line, and the answers to the tasks.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { decodeHelpJob, decodeTickJob, encodeHelpJob, encodeTickJob } from '#app/background/messages.ts';
import { createAppEnvironment } from '#app/cli/commands/app.ts';
import { createProgram } from '#app/cli/program.ts';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { replaceCluster } from '#app/cluster/switch.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { recordStep } from '#app/store/attempts/stepRecorder.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { redirectStreams } from '#app/system/stdio.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { givenFilesOf, type Lab, type LabSnapshot } from '#practice/labs/index.ts';
import { Session, type SessionStore, scoreLab } from '#practice/session/index.ts';
import { runHelpJob } from '#practice/session/ticks/helpJob.ts';
import { runTickJob } from '#practice/session/ticks/job.ts';
import { EndlessWait } from '#practice/terminal/scripts/driver.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { openTestApp } from '../window.tsx';

function runOnWorkHost(cluster: Cluster, script: string): void {
  const shells = [{ host: workHostOf(cluster.state).name, user: 'candidate', cwd: '/home/candidate' }];
  try {
    runScript(cluster, script, { shells });
  } catch (error) {
    // The user gives up waiting for what an unfinished answer never brings about.
    if (!(error instanceof EndlessWait)) throw error;
  }
}

/** Outside a build, there are no stored clusters, and creating one takes seconds. */
function createCluster(...args: Parameters<typeof initialClusterState>): ClusterState {
  const state = initialClusterState(...args);
  return unpackCluster(timeShiftSavedCluster(packCluster(state), state, Date.now()));
}

const createStore: typeof createDiskSessionStore = (...args) => ({ ...createDiskSessionStore(...args), createCluster });

const throughJson = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value));

export class Computer {
  readonly store: SessionStore;
  /** That of another window than the app. */
  readonly session: Session;
  private readonly lease: LabLease;
  private window: ReturnType<typeof openTestApp> | undefined;
  private runningJobs = 0;

  /** The clock moves only with `wait`, so that a seed draws the same tasks again. */
  constructor(now = new Date(2031, 2, 3, 9)) {
    const home = mkdtempSync(join(tmpdir(), 'simulated-user-'));
    vi.useFakeTimers({ toFake: ['Date'], now });
    vi.stubGlobal('__VERSION__', '0.0.0');
    vi.stubEnv('CKA_LAB_HOME', home);
    onTestFinished(() => {
      vi.useRealTimers();
      vi.unstubAllEnvs();
      vi.unstubAllGlobals();
      rmSync(home, { recursive: true, force: true });
    });

    this.lease = openLab(home);
    replaceCluster(this.lease, { state: { ...createCluster('standard'), isSandbox: true } });
    this.store = { ...createStore(home, this.lease), gradesLeftWork: true };
    this.session = new Session(this.store);
  }

  wait(seconds: number): void {
    vi.setSystemTime(Date.now() + seconds * 1000);
  }

  /** The ticks and the help are computed in this process. No result of a review ever arrives, as on a slow computer. */
  async openApp(): Promise<string> {
    const deps = createAppEnvironment('en', createStore);
    deps.setIdle(true);
    const track = async <Result>(job: () => Result | Promise<Result>): Promise<Result> => {
      this.runningJobs += 1;
      try {
        return await job();
      } finally {
        this.runningJobs -= 1;
      }
    };

    this.window = openTestApp(80, 24, {
      ...deps,
      setIdle() {},
      catchUp: () => track(deps.catchUp),
      typeAheadDelays: { typing: 0, enter: 0 },
      background: {
        prepare() {},
        stop() {},
        wake: () => {},
        runReviewJob: () => new Promise(() => {}),
        runHelpJob: (job) =>
          track(() => throughJson(runHelpJob(this.store, decodeHelpJob(throughJson(encodeHelpJob(job)))))),
        runTickJob: async (job) =>
          job.goal === 'recovery' ? {} : runTickJob(this.store, decodeTickJob(throughJson(encodeTickJob(job)))),
      },
    });
    return this.look();
  }

  quitApp(): void {
    this.window?.close();
    this.window = undefined;
  }

  get hasQuit(): boolean {
    return this.window?.hasQuit() ?? true;
  }

  async press(keys: string): Promise<string> {
    this.wait(2);
    await this.window?.type(keys);
    return this.look();
  }

  /** Lets a second of the app pass, and returns the screen once nothing is pending. */
  async look(): Promise<string> {
    const { window } = this;
    if (!window) throw new Error('The app is closed.');
    window.app.tick();

    let frame = '';
    for (let still = 0; still < 2;) {
      await new Promise((resolve) => setTimeout(resolve, 20));
      const isBusy = this.runningJobs > 0 || /\.\.\. *(\^G Menu)?$/.test(window.frame());
      still = window.frame() === frame && !isBusy ? still + 1 : 0;
      frame = window.frame();
    }
    return frame;
  }

  /** Runs cka-lab without a terminal. */
  run(...args: string[]): Promise<{ status: number; output: string }> {
    return this.runAndAnswer(undefined, ...args);
  }

  /** With an `answer`, the user has typed the command, and gives it to every question. */
  async runAndAnswer(
    answer: string | (() => string) | undefined,
    ...args: string[]
  ): Promise<{ status: number; output: string }> {
    let output = '';
    const write = (text: string): void => {
      output += text;
    };
    const restore = redirectStreams({
      out: write,
      err: write,
      isOutTerminal: false,
      isErrorTerminal: false,
      columns: 80,
      ...(answer !== undefined && {
        ask(prompt: string) {
          const text = typeof answer === 'string' ? answer : answer();
          write(`${prompt}${text}\n`);
          return text;
        },
      }),
    });
    try {
      await createProgram(true).parseAsync(args, { from: 'user' });
      return { status: Number(process.exitCode ?? 0), output };
    } catch (error) {
      return { status: 1, output: `${output}${error}` };
    } finally {
      process.exitCode = undefined;
      restore();
    }
  }

  /** Types all of the solution of the open lab or the connected exam task, or as much as leaves it unsolved. */
  work(amount: 'all' | 'half'): void {
    const { lab, before } = this.findTask();
    this.type(amount === 'all' ? lab.solution : this.findHalf(lab, before));
  }

  /** The commands run in simulated time, and are recorded as one step. */
  type(script: string): void {
    this.wait(60);
    const run = (cluster: Cluster): void => {
      const recorder = recordStep(this.lease, () => ({ kind: 'client', line: 'answer' }));
      if (recorder) recorder.track(() => runOnWorkHost(cluster, script));
      else runOnWorkHost(cluster, script);
      recorder?.end(0);
    };
    this.store.withCluster(run, { skipsTime: true });
  }

  private findTask(): { lab: Lab; before: LabSnapshot } {
    const exam = this.store.readExam();
    if (!exam) return { lab: this.session.opened().lab, before: this.store.readProgress().opened!.before };

    const isConnected = ({ n }: { n: number }): boolean => n === exam.current;
    return {
      lab: this.session.exam.running().tasks.find(isConnected)!.lab,
      before: exam.tasks.find(isConnected)!.before!,
    };
  }

  private findHalf(lab: Lab, before: LabSnapshot): string {
    const paragraphs = lab.solution.split(/\n(?=# )/);
    for (let count = paragraphs.length - 1; count > 0; count--) {
      const script = paragraphs.slice(0, count).join('\n');
      const copy = new Cluster(
        this.store.withCluster(({ state }) => copyClusterState(state)),
        false,
      );
      runOnWorkHost(copy, script);
      if (!scoreLab(lab, copy, before, (path) => givenFilesOf(lab)[path]).passed) return script;
    }
    return '';
  }
}
