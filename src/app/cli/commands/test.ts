// cka-lab test and submit: start a task without help, and grade it once.
import { joinLines } from '#lib/strings.ts';
import type { TestChoice } from '#practice/progress/study/index.ts';
import { isGeneratedLabId, type OpenLab, rulesOf } from '#practice/session/index.ts';
import { confirmLoss } from '../../cluster/confirmLoss.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import { finalCheckJson, formatFinalCheck } from '../text/finalCheckText.ts';
import { describeStrayFiles } from '../text/localPaths.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { describeTestResult } from '../text/resultText.ts';
import { formatTopicLine } from '../text/topicText.ts';
import { isBriefOutput, printScore, verboseDescription } from './check.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import { parseSeed, printStartedLab } from './start.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

const seenMessage = 'You have recently seen this task or one like it, so it opened as a lab and not as a test.\n';
const repeatMessage =
  'No new task is left, and you have recently seen one like this. It can prove the skill, but does not change your estimate.\n';
const knownMessage = 'You have recently seen this task or one like it, so this test does not change your estimate.\n';

function describeRepeat({ isPractice, isRetest, task }: TestChoice): string {
  if (isPractice) return seenMessage;
  return isRetest || !isGeneratedLabId(task.id) ? knownMessage : repeatMessage;
}

function startTest(subject: string | undefined, { seed }: { seed?: number }): void {
  const session = openDiagnosedSession();
  session.refuseInExam();
  const before = session.current();
  const choice = session.progress.pickTest({ subject, seed });
  const { task, isEvidence, isPractice, item } = choice;
  if (before?.kind === 'test' && before.lab.id === task.id && seed === undefined) {
    writeOut('This test is already in progress.\n\n');
    printStartedLab(session, undefined);
  } else {
    if (!confirmDiscard(session)) return;
    if (isPractice) session.start(task.id);
    else session.startTest(task.id, seed);
    if (item) writeOut(formatUserMessage(`${item.why}\n\n`));
    writeOut(formatTopicLine(subject, choice.topic));
    printStartedLab(session, before);
    if (!isEvidence) writeOut(formatUserMessage(describeRepeat(choice)));
  }
  session.taskShown();
}

export const test: AddCommand = (program) => {
  program
    .command('test')
    .description('test yourself on a new task, without help')
    .argument(
      '[subject]',
      'a topic such as netpol, a skill, a domain, a lab, or a family of generated tasks (default: what your plan needs)',
    )
    .option('--seed <number>', 'random seed, to draw the same task as another user', parseSeed)
    .addOption(createYesOption())
    .action(startTest);
};

/** A test is graded only once, so a file in the wrong directory is reported first. */
function confirmStrayFiles(open: OpenLab, json = false): boolean {
  const lines = describeStrayFiles(open);
  (json ? writeError : writeOut)(joinLines(lines));
  return lines.length === 0 || confirmLoss('Submit anyway?');
}

export const submit: AddCommand = (program) => {
  program
    .command('submit')
    .description('grade the current test (exits with 0 only if all checks pass)')
    .option('--verbose', verboseDescription)
    .option('--json', 'print the result as JSON')
    .addOption(createYesOption())
    .action((options: { json?: boolean; verbose?: boolean }) => {
      const session = openSession();
      const current = session.current();
      if (current && rulesOf(current).isGraded && !confirmStrayFiles(current, options.json)) return;
      if (current?.kind === 'finalCheck') {
        const report = session.finalChecks.submit();
        process.exitCode = report.score.passed ? 0 : 1;
        return writeOut(
          options.json ? finalCheckJson(report) : formatFinalCheck(report, detectOutputStyle(), isBriefOutput(options)),
        );
      }
      const { open, ...score } = session.submit();
      printScore(session, score, options, open, describeTestResult, true);
    });
};
