// Runs the simulated bash in the user's terminal, and prepares the next item and an exam's report while the user reads.

import { displayedTaskOf } from '#practice/session/exams/clock.ts';
import { Session, type SessionStore } from '#practice/session/index.ts';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import { BackgroundRunner } from '../background/runner.ts';
import { runInBackground } from '../cluster/background.ts';
import { openUserLab } from '../run/kubectl.ts';
import { createDiskSessionStore } from '../session/diskSessionStore.ts';
import type { FollowingShell } from '../shell/followingShell.ts';
import { isInteractiveSsh, ssh, sshLogin } from '../shell/ssh.ts';
import { describeClosedShell } from '../system/callingShell.ts';
import { monotonicNow } from '../system/sleep.ts';
import { formatCompletions } from './completion/candidates.ts';
import { createExamTimer } from './examTimer.ts';
import { createInProcessCli } from './inProcess.ts';

/** As in the app, the rest of a larger change runs between commands. */
const reconcilesPerWrite = 100;
/** How often the shell looks for something to prepare, in milliseconds. */
const preparationInterval = 250;
/** After this many milliseconds without a command, nothing is prepared or renewed until the next one. */
const maxIdleTime = 110_000;

function listUpcomingItems(store: SessionStore, drawnAt: number): UpcomingItem[] {
  const exam = store.readExam();
  if (exam) return [1, 2].map((step) => ({ kind: 'examTask', n: (displayedTaskOf(exam) ?? 0) + step }));
  return [{ kind: 'recommended' }, { kind: 'today', position: 0, drawnAt }];
}

/** Each job saves its diagnosis with the record, where `exam report` finds it. That begins at the other end. */
function diagnoseLastExam(store: SessionStore, runner: BackgroundRunner): void {
  const { exam, reviews } = new Session(store);
  const report = exam.report();
  for (const task of report.tasks.toReversed()) {
    const job = reviews.openExamDiagnoses({ ...report, tasks: [task] }).nextJob();
    // The report repeats a job that has failed.
    if (job) runner.runReviewJob(job).catch(() => {});
  }
}

/** Returns a function that stops it. */
function prepareAhead(store: SessionStore, shell: FollowingShell): () => void {
  const runner = new BackgroundRunner(store);
  const drawnAt = Date.now();
  let examCount = store.readProgress().exams.length;
  const timer = setInterval(() => {
    try {
      if (monotonicNow() - shell.lastUsedAt >= maxIdleTime) return;
      const before = examCount;
      examCount = store.readProgress().exams.length;
      if (examCount > before) diagnoseLastExam(store, runner);
      runner.prepare(listUpcomingItems(store, drawnAt));
    } catch {
      // This is not a user request, so the next command reports the error.
    }
  }, preparationInterval).unref();
  return () => {
    clearInterval(timer);
    runner.stop();
  };
}

/** `args` are those of ssh. Without a terminal, the shell runs its standard input. Resolves to the exit status. */
export async function runSimulatedShell(args: readonly string[], greeting = ''): Promise<number> {
  if (!isInteractiveSsh(args) || !process.stdin.isTTY || !process.stdout.isTTY) {
    const lease = openUserLab();
    return ssh(args, lease, createInProcessCli(lease, formatCompletions));
  }

  const { plainOutlet, runInline } = await import('../ui/inline/index.ts');
  const lease = openUserLab(reconcilesPerWrite);
  const shell = await sshLogin(args, plainOutlet, lease, createInProcessCli(lease, formatCompletions));
  if (typeof shell === 'number') return shell;

  plainOutlet.write(greeting);
  // The shell's commands change the variables that this depends on.
  const closingMessage = greeting && describeClosedShell();
  const setPaused = runInBackground(lease);
  const store = createDiskSessionStore(undefined, lease);
  const stopPreparing = prepareAhead(store, shell);
  try {
    await runInline(shell, undefined, createExamTimer(store));
  } finally {
    stopPreparing();
    setPaused(true);
  }

  plainOutlet.write(closingMessage);
  return shell.status;
}
