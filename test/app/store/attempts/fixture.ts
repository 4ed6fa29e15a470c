// A session that records to a temporary lab home, with terminals and a clock that a test can advance.
import { onTestFinished, vi } from 'vitest';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { Cluster } from '#cluster/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { newTerminal, Session, type SessionStore } from '#practice/session/index.ts';
import type { AttemptReview } from '#practice/session/review/index.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { finish } from '../../../practice/labs/recordedRun.ts';
import { TerminalFixture } from '../../shell/terminalFixture.ts';
import { reviewExam, reviewLabs } from './reviewLab.ts';

export class AttemptFixture {
  readonly terminal: TerminalFixture;
  readonly store: SessionStore;
  readonly session: Session;
  private shell: InteractiveShell | undefined;

  constructor(labs: readonly Lab[] = reviewLabs, exam = reviewExam) {
    // The clock runs, because commands wait in real time, and starts when the test clusters were created.
    const now = new Cluster(initialClusterState('plain')).now;
    vi.useFakeTimers({ toFake: ['Date'], now, shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    this.terminal = new TerminalFixture();
    const store = createDiskSessionStore(this.home, this.terminal.openLease());
    this.store = {
      ...store,
      labs: () => labs,
      findLab: (id) => labs.find((lab) => lab.id === id),
      labInUse: (id) => labs.find((lab) => lab.id === id) ?? store.labInUse(id),
      exams: () => [exam],
      createCluster: initialClusterState,
    };
    this.session = new Session(this.store);
  }

  get home(): string {
    return this.terminal.home;
  }

  /** Opens another terminal, in the state that the session has saved. */
  openShell(): InteractiveShell {
    const { terminal, session } = this;
    const shell = new InteractiveShell(
      terminal.openLease(),
      session.terminal() ?? newTerminal(),
      () => {},
      terminal.shell.env,
    );
    onTestFinished(() => shell.close());
    return shell.attach();
  }

  /** Types the lines in a terminal on the cluster in use, and returns their output. */
  async type(...lines: string[]): Promise<string> {
    if (!this.shell || this.shell.isReplaced) this.shell = this.openShell();
    let output = '';
    for (const line of lines) output += await this.terminal.start(line, this.shell).done;
    return output;
  }

  wait(seconds: number): void {
    vi.setSystemTime(Date.now() + seconds * 1000);
  }

  review(name?: string): AttemptReview {
    const { reviews } = this.session;
    return finish(reviews.review(reviews.resolve(name)));
  }

  /** Each command as `LINE: STATUS, POINTS`, with the checks that started and stopped passing. */
  summarize(name?: string): string[] {
    return this.review(name).commands.map(({ kind, line, status, points, passed, broke }) =>
      [
        `${kind === 'command' ? line : `(${kind}) ${line}`}: ${status}, ${points}`,
        ...passed.map((id) => `+${id}`),
        ...broke.map((id) => `-${id}`),
      ].join(' '),
    );
  }
}
