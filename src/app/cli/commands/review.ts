// cka-lab review [ATTEMPT]: reviews or retries a recorded attempt. Its subcommands list and delete the records.

import { InvalidArgumentError, Option } from 'commander';
import { type Session, SessionError } from '#practice/session/index.ts';
import type { AttemptReview } from '#practice/session/review/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { showStatus, writeOut } from '../../system/stdio.ts';
import { renderAlternatives } from '../../ui/text/alternatives.ts';
import { showsRepair } from '../../ui/text/diagnosis.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { detectOutputStyle, inEnglish } from '../text/outputStyle.ts';
import { attemptListJson, formatAttemptList, formatReview, reviewJson } from '../text/reviewText.ts';
import { renderWorkedSolution } from '../text/solutionText.ts';
import { formatLabTask } from '../text/taskText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

function parseCommandNumber(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected the number of a command.');
  return Number(text);
}

function gradeWithProgress(session: Session, id: number): AttemptReview {
  const steps = session.reviews.review(id);
  try {
    for (;;) {
      const { done, value } = steps.next();
      if (done) return value;
      showStatus(`Grading state ${value.n} of ${value.of}...`);
    }
  } finally {
    showStatus('');
  }
}

/** Whether the review of an unsolved attempt has its repair or the cause of its fault. As JSON, it also has the solution. */
function revealsAnswer({ points, solution, diagnosis, chain, faults }: AttemptReview, { json = false }): boolean {
  if (points === 100 || solution === null) return false;
  return json || showsRepair(diagnosis) || chain !== null || faults.length > 0;
}

function retry(session: Session, id: number, command: number): void {
  if (!confirmDiscard(session, () => session.reviews.validateRetry(id, command))) return;
  session.reviews.retry(id, command);
  writeOut(formatLabTask(session.opened(), detectOutputStyle()));
  const effect =
    session.opened().kind === 'retry'
      ? 'This practice does not count toward your progress.'
      : 'If you solve it, the task counts as repaired.';
  writeOut(`Restored attempt ${id} to the state before command ${command}. ${effect}\n`);
  session.taskShown();
}

function printSolution({ solutions, reviews }: Session, id: number): void {
  const solution = solutions.ofAttempt(id);
  solutions.recordSeen(solution);
  const style = inEnglish(detectOutputStyle());
  const alternatives = renderAlternatives(reviews.listAlternatives(solution.lab), style);
  writeOut(`${[...renderWorkedSolution(solution, style), ...alternatives].join('\n')}\n`);
}

function deleteAttempts(name: string | undefined, { all = false }: { all?: boolean }): void {
  if (all === (name !== undefined)) throw new SessionError('Specify either an attempt or --all.');
  const { reviews } = openSession();
  const ids = all ? reviews.list().map(({ id }) => id) : [reviews.resolve(name)];
  for (const id of ids) reviews.remove(id);
  writeOut(`Deleted ${all ? formatCount(ids.length, 'record') : `the record of attempt ${ids[0]}`}.\n`);
}

export const review: AddCommand = (program) => {
  const command = program
    .command('review')
    .description('review the commands of an attempt, or retry from one of them')
    .argument('[attempt]', 'a number from `cka-lab review list`, or a lab ID (default: the latest attempt)')
    .option('--json', 'print the review as JSON')
    .addOption(new Option('--solution', 'show the solution of the attempt').conflicts(['json', 'retry']))
    .addOption(
      new Option('--retry <command>', 'restore the state before this command, and continue as a lab')
        .argParser(parseCommandNumber)
        .conflicts('json'),
    )
    .addOption(createYesOption())
    .action((name: string | undefined, options: { json?: boolean; retry?: number; solution?: boolean }) => {
      const session = openSession();
      const id = session.reviews.resolve(name);
      if (options.retry !== undefined) return retry(session, id, options.retry);
      if (options.solution) return printSolution(session, id);
      const result = gradeWithProgress(session, id);
      if (revealsAnswer(result, options)) session.reviews.recordAnswerShown(result.lab);
      writeOut(options.json ? reviewJson(result) : formatReview(result, detectOutputStyle()));
    });
  command
    .command('list')
    .description('list the recorded attempts')
    .option('--json', 'print the list as JSON')
    .action((_, list) => {
      const attempts = openSession().reviews.list();
      writeOut(list.optsWithGlobals().json ? attemptListJson(attempts) : formatAttemptList(attempts));
    });
  command
    .command('delete')
    .description('delete the record of an attempt, without changing your progress')
    .argument('[attempt]', 'a number from `cka-lab review list`')
    .option('--all', 'delete all records')
    .action(deleteAttempts);
};
