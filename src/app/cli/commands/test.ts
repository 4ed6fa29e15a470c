// cka-lab test and submit: start a task that is new to the user, without help, and grade it once.
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { describeTestResult } from '../text/resultText.ts';
import { printScore } from './check.ts';
import { confirmDiscard, parseSeed, printStartedLab } from './start.ts';
import type { AddCommand } from './types.ts';

function startTest(subject: string | undefined, { seed }: { seed?: number }): void {
  const session = openSession();
  session.refuseInExam();
  const before = session.current();
  if (before?.mode === 'test' && before.lab.id === subject) {
    printStartedLab(session, undefined);
    session.taskShown();
    return;
  }
  const { task, isPractice } = session.progress.pickTest({ subject, seed });
  if (before && !before.solved && !confirmDiscard(before)) return;
  if (isPractice) session.start(task.id);
  else session.startTest(task.id);
  printStartedLab(session, before);
  if (isPractice)
    writeOut(formatUserMessage('You have seen this task recently, so it opened as practice and not as a test.\n'));
  session.taskShown();
}

export const test: AddCommand = (program) => {
  program
    .command('test')
    .description('test yourself on a new task, without help')
    .argument('[subject]', 'a skill, a family of generated tasks, or a domain (default: what your plan needs)')
    .option('--seed <number>', 'random seed, to draw the same task as another user', parseSeed)
    .action(startTest);
};

export const submit: AddCommand = (program) => {
  program
    .command('submit')
    .description('grade the current test (exits with 0 only if all checks pass)')
    .option('--json', 'print the result as JSON')
    .action((options: { json?: boolean }) => {
      const session = openSession();
      const score = session.submit();
      const describe = (): string =>
        formatUserMessage(describeTestResult(session, score.passed), detectOutputStyle().width);
      printScore(session, score, options, describe);
    });
};
