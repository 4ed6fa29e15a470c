// cka-lab drill: runs short, timed tasks in the current terminal. cka-lab drills lists them.

import { CanceledError } from '#lib/sim/index.ts';
import { sprintRound } from '#practice/progress/study/index.ts';
import { type DrillRunner, Session, searchDrills } from '#practice/session/index.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { createDiskSessionStore, openSession } from '../../session/diskSessionStore.ts';
import { createDrillShellOpener } from '../../shell/index.ts';
import { reachesApp } from '../../system/keyNames.ts';
import { brokenPipeExitStatus, isStdoutTerminal, readStdinLine, writeOut } from '../../system/stdio.ts';
import type { InlineOutput } from '../../ui/inline/index.ts';
import { DrillShell } from '../../ui/terminal/drillShell.ts';
import { formatStillMissing, renderDrillHint, renderNearMiss, renderVerdict } from '../../ui/text/drillFeedback.ts';
import { formatDrillGoal, formatDrillList, formatDrillRound, formatSprintStatus } from '../text/drillText.ts';
import { detectOutputStyle, detectTextStyle } from '../text/outputStyle.ts';
import { createDrillLeaseOpener } from './app.ts';
import { parseNumber } from './parseNumber.ts';
import type { AddCommand } from './types.ts';

/** A sprint shows solutions only in its result. */
const formatHelp = (name: string): string =>
  `Run commands to reach the goal. Enter \`?\` ${name === sprintRound.name ? 'to skip it' : 'for the solution'}, or Ctrl-D to quit.\n`;

/** Reads one line, or returns undefined at EOF. Echoes the line unless a terminal already has. */
function promptLine(prompt: string): string | undefined {
  writeOut(prompt);
  const line = brokenPipeExitStatus() === undefined ? readStdinLine() : undefined;
  if (line === undefined || !isStdoutTerminal()) writeOut(`${line ?? ''}\n`);
  return line;
}

/** Reads a complete, possibly multiline command, or returns undefined at EOF. */
function readCommand(shell: DrillShell): string | undefined {
  let text = promptLine(shell.prompt);
  while (text !== undefined && shell.wantsMore(text)) {
    const more = promptLine(shell.innerPrompt);
    if (more === undefined) return undefined;
    text = `${text}\n${more}`;
  }
  return text;
}

async function runLine(shell: DrillShell, line: string): Promise<void> {
  const child = shell.run(line, {
    columns: process.stdout.columns || 80,
    rows: process.stdout.rows || 24,
    write: writeOut,
    handOver: async (action) => action(),
    edit: async () => undefined,
  });
  child.endInput();
  const interrupt = (): void => child.interrupt();
  process.on('SIGINT', interrupt);
  await child.done;
  process.off('SIGINT', interrupt);
}

/** Prints the goals and the feedback of a round. */
class RoundPrinter {
  constructor(
    private readonly drills: DrillRunner,
    private readonly shell: DrillShell,
    private readonly isInteractive: boolean,
  ) {}

  /** Grades a command line, prints the feedback, and continues with the next drill if this one is finished. */
  report(line: string, keys: number | undefined, output: InlineOutput): void {
    const { view, hasVerdict, wantsHint } = this.shell.grade(line, keys) ?? {};
    if (wantsHint) this.printHint(output);
    if (!view || wantsHint) return;

    const style = detectTextStyle();
    const rows = (hasVerdict ? renderVerdict : renderNearMiss)(view, style);
    if (hasVerdict && isStdoutTerminal()) rows.unshift(style.theme.quiet(view.id));
    if (view.stillMissing && this.isInteractive)
      this.shell.remindLater(() => output.printMessage(formatStillMissing(view, style)));
    // Reading a pipe blocks, so no pause can be measured.
    else if (view.stillMissing) {
      rows.push(formatStillMissing(view, style));
      this.drills.markReminded();
    }
    const isFinished = view.phase === 'finished';
    if (isFinished && view.isSprint && this.drills.hasNext())
      rows.push(formatSprintStatus(this.drills.summary(), style));
    const isPaused = isFinished && this.isInteractive && this.drills.hasNext() && this.shell.pauseForReading(view);
    if (isFinished && !isPaused && this.drills.hasNext()) output.clearScreen();
    if (rows.length > 0) output.printMessage(rows.join('\n'));
    if (isPaused) output.printMessage(style.theme.quiet(style.translations.format('drill.paused')));
    else if (isFinished) this.advance(output);
  }

  printHint(output: InlineOutput): void {
    const style = detectTextStyle();
    const hint = this.drills.takeHint();
    if (!hint) {
      output.printMessage(style.translations.format('drill.noHint'));
      return;
    }

    const cost = style.translations.format(this.drills.view().isSprint ? 'sprint.hintCost' : 'drill.hintCost');
    output.printMessage(`Hint (${cost}): ${renderDrillHint(hint, style).join('\n')}`);
  }

  advance(output: InlineOutput): void {
    const next = this.shell.advance();
    if (!next) return;
    output.printMessage(formatDrillGoal(next, detectOutputStyle(), isStdoutTerminal()));
    this.drills.startTimer();
  }
}

/** Runs the round without a line editor, for input or output that is not a terminal. */
async function runPiped(drills: DrillRunner, shell: DrillShell): Promise<void> {
  const printer = new RoundPrinter(drills, shell, false);
  const output: InlineOutput = { printMessage: (text) => writeOut(`${text}\n`), clearScreen: () => {} };
  drills.startTimer();
  while (!shell.hasExited) {
    const line = readCommand(shell);
    if (line === undefined) break;
    if (line.trim() === '') continue;
    await runLine(shell, line);
    printer.report(line, undefined, output);
  }
  shell.close();
}

async function runInTerminal(drills: DrillRunner, shell: DrillShell): Promise<void> {
  const { runInline } = await import('../../ui/inline/index.ts');
  const printer = new RoundPrinter(drills, shell, true);
  let failure: unknown;
  const reportErrors = (output: InlineOutput, action: () => void): void => {
    try {
      action();
    } catch (error) {
      if (error instanceof CanceledError)
        output.printMessage(`Canceled. ${shell.isPaused ? 'Press Enter' : 'Run any command'} to continue.`);
      else {
        // Leave raw mode before the error is reported.
        failure = error;
        shell.close();
      }
    }
  };
  if (!shell.isPaused) drills.startTimer();
  await runInline(shell, {
    onCommand: (line, keys, output) => reportErrors(output, () => printer.report(line, keys, output)),
    showHint: (output) => reportErrors(output, () => printer.printHint(output)),
    isPaused: () => shell.isPaused && !shell.hasExited,
    resume: (output) => {
      output.clearScreen();
      reportErrors(output, () => printer.advance(output));
    },
  });
  if (failure) throw failure;
}

async function runRound(name: string, seed: number | undefined): Promise<number> {
  const openLease = createDrillLeaseOpener();

  const { drills } = new Session(createDiskSessionStore(undefined, openUserLab(), openLease));
  const first = drills.start(name, seed, seed !== undefined);
  const shell = new DrillShell(drills, createDrillShellOpener(openLease));
  const isInteractive = isStdoutTerminal() && process.stdin.isTTY;
  const isWaiting = isInteractive && shell.pauseForStart();
  writeOut(formatHelp(name));
  if (isInteractive) writeOut(`For a hint, ${reachesApp('f3') ? 'press F3 or ' : ''}enter \`hint\` at the prompt.\n`);
  writeOut(
    `${isWaiting ? 'Press Enter to show the first goal and start the timer.' : formatDrillGoal(first, detectOutputStyle(), isStdoutTerminal())}\n`,
  );

  await (isInteractive ? runInTerminal : runPiped)(drills, shell);
  const round = drills.stop();
  writeOut(formatDrillRound(round, detectTextStyle()));

  const isAbandoned = round.results.length === 0 || (round.sprint !== undefined && round.unplayed > 0);
  return !isAbandoned && round.results.every(({ done }) => done) ? 0 : 1;
}

function listDrills(words: readonly string[]): void {
  const query = words.join(' ');
  const found = searchDrills(openSession().drills.offers(), query);
  if (found.length === 0) throw new Error(`No drill matches ${JSON.stringify(query)}.`);
  writeOut(formatDrillList(found, detectOutputStyle()));
}

export const drill: AddCommand = (program) => {
  program
    .command('drill')
    .description('practice short, timed tasks that are checked after each command')
    .argument(
      '[name]',
      'a drill ID, a group, "missed", "sprint" for ten kubectl commands, or "mixed" for a 5-minute round of missed, due, and new drills',
      'mixed',
    )
    .option('--list [words...]', 'list the drills and your best times, or only those that match all of these words')
    .option('--seed <number>', 'random seed, to repeat the goal of each drill, and the drills of a sprint', parseNumber)
    .addHelpText('after', '\nDuring a drill, enter `hint` for a hint, or `?` to give up.')
    .action(async (name: string, { seed, list }: { seed?: number; list?: true | string[] }, { args }) => {
      if (list) listDrills([...args, ...(list === true ? [] : list)]);
      else process.exitCode = await runRound(name, seed);
    });
};

export const drills: AddCommand = (program) => {
  program
    .command('drills')
    .description('list the drills and your best times')
    .argument('[words...]', 'list only the drills that match all of these words')
    .action(listDrills);
};
