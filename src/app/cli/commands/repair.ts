// cka-lab exam repair: opens the next task that lost points in an exam.
import { Option } from 'commander';
import { type LostExamTask, type Session, SessionError } from '#practice/session/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { describeRepairEnd } from '../text/resultText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import { parseNumber } from './parseNumber.ts';
import { printStartedLab } from './start.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

function startRepair(session: Session, lost: LostExamTask): void {
  const { repairs } = session.reviews;
  const before = session.current();
  const isResumed = repairs.isInProgress(lost);
  const hadWork = session.hasUnsavedWork();
  if (!isResumed && !confirmDiscard(session)) return;

  repairs.open(lost);
  const origin = isResumed
    ? 'Its repair is already in progress.'
    : session.opened().kind === 'continuedRepair'
      ? 'It continues from where you stopped.'
      : 'It starts from the beginning.';
  writeOut(`Task ${lost.task} lost ${lost.lost} of ${lost.weight} points. ${origin}\n\n`);
  printStartedLab(session, hadWork && !isResumed ? before : undefined);
  session.taskShown();
}

interface RepairOptions {
  task?: number;
  skip?: boolean;
}

function repairNextTask(number: number | undefined, { task, skip }: RepairOptions): void {
  const session = openSession();
  session.refuseInExam();
  const { repairs } = session.reviews;
  const open = session.current();
  const current = open && 'repair' in open ? open.repair : undefined;
  const usesCurrent = number === undefined && task === undefined && current;
  const exam = usesCurrent ? current.exam : session.exam.report(number).startedAt;
  const own = current?.exam === exam ? current : undefined;
  if (skip && !own) throw new SessionError('No repair is in progress. Run `cka-lab exam repair` to start one.');

  const lostTasks = repairs.list(exam);
  const chosen = lostTasks.find((one) => one.task === task);
  if (task !== undefined && !chosen)
    throw new SessionError(`Task ${task} has not lost points. Run \`cka-lab exam report\` to list the tasks.`);

  const way = own && (skip || open?.solved) ? repairs.findNext(own) : undefined;
  // After the last task, the command begins again with those that were skipped.
  const lost = chosen ?? way?.next ?? (skip ? undefined : repairs.findFirst(exam));
  const [first] = lostTasks;
  if (lost) startRepair(session, lost);
  else if (!first) writeOut('No task of this exam has lost points.\n');
  else writeOut(formatUserMessage(`${describeRepairEnd(way ?? repairs.findNext(first), first.examNumber)}\n`));
}

export const repair: AddCommand = (parent) => {
  parent
    .command('repair')
    .description('open the next task that lost points, from where you stopped')
    .argument('[n]', 'exam attempt number (default: the one that you are repairing, or the most recent)', parseNumber)
    .option('--task <number>', 'open this task instead of the next one', parseNumber)
    .addOption(new Option('--skip', 'leave the current task unsolved, and open the one after it').conflicts('task'))
    .addOption(createYesOption())
    .action(repairNextTask);
};
