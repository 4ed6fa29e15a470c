// cka-lab dispute [ATTEMPT]: withdraws a result that the user thinks is wrong, and writes a file for a bug report.

import { printable } from '#lib/formats/printable.ts';
import type { DisputedAttempt } from '#practice/session/review/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { saveDisputeReport } from '../text/disputeText.ts';
import type { AddCommand } from './types.ts';

function nameResult({ lab, kind, points, exam }: DisputedAttempt): string {
  const subject = { test: 'the test', practice: 'your practice of', exam: `exam task ${exam?.task},` }[kind];
  return printable(`the result of ${subject} ${lab} (${points} of 100 points)`);
}

const effects = {
  test: 'It no longer counts toward your estimate.',
  exam: "It no longer counts toward your estimate. The exam's score does not change.",
  practice: 'It no longer affects your plan.',
};

function disputeAttempt(name: string | undefined, { undo = false }: { undo?: boolean }): void {
  const { disputes } = openSession().reviews;
  const attempt = disputes.find(name, undo);
  if (undo) {
    disputes.setWithdrawn(attempt, false);
    writeOut(`Restored ${nameResult(attempt)}.\n`);
    return;
  }

  const path = saveDisputeReport(disputes.buildReport(attempt));
  const { lab, record = lab, kind, points, isWithdrawn } = attempt;
  if (points !== undefined && !isWithdrawn) disputes.setWithdrawn(attempt, true);

  const outcome = isWithdrawn
    ? `You have already withdrawn ${nameResult(attempt)}.`
    : `Withdrew ${nameResult(attempt)}. ${effects[kind]}`;
  const summary =
    points === undefined
      ? printable(`This attempt at ${lab} has no result to withdraw.`)
      : `${outcome} To restore it, run \`cka-lab dispute ${printable(String(record))} --undo\`.`;
  writeOut(
    `${formatUserMessage(summary)}\nWrote ${printable(path)}\nRead the file before you attach it to a bug report.\n`,
  );
}

export const dispute: AddCommand = (program) => {
  program
    .command('dispute')
    .description('withdraw a result that you think is wrong, and write a bug report')
    .argument('[attempt]', 'a number from `cka-lab review list`, or a lab ID (default: the latest result)')
    .option('--undo', 'restore the result (default: the one that you withdrew last)')
    .action(disputeAttempt);
};
