// cka-lab exam: takes a mock exam from the command line, with one subcommand per step.

import { type Command, Option } from 'commander';
import { joinLines } from '#lib/strings.ts';
import { hardExam } from '#practice/labs/index.ts';
import type { SavedDiagnosis } from '#practice/review/record.ts';
import type { ExamPreview } from '#practice/session/exams/preview.ts';
import {
  addDiagnoses,
  type ExamOptions,
  type ExamReport,
  type ExamView,
  type Session,
  SessionError,
  type TaskReport,
  type WorkedSolution,
} from '#practice/session/index.ts';
import { confirmLoss } from '../../cluster/confirmLoss.ts';
import { formatConnectQuestion, formatStopQuestion } from '../../cluster/runningCommands.ts';
import { isServerRunning } from '../../cluster/runningServers.ts';
import { readExams } from '../../content/labs.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { detectLabShell } from '../../system/callingShell.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { nameMenuKey } from '../../system/keyNames.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatClockDuration } from '../../ui/text/duration.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { describeVerdict } from '../../ui/text/report.ts';
import type { TextStyle } from '../../ui/text/textStyle.ts';
import { formatExamClock, formatExamList, formatExamStatus, formatExamTask, hardExamNote } from '../text/examText.ts';
import { detectOutputStyle, detectTextStyle } from '../text/outputStyle.ts';
import { formatExamReport, reportMarkdown, type TaskSolutions } from '../text/reportText.ts';
import { describeReplacedLab } from '../text/resultText.ts';
import { reportJson } from '../text/reviewText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import { completeDiagnoses, openDiagnosedSession } from './diagnosedSession.ts';
import { rejectUnknownCommand } from './help.ts';
import { parseNumber } from './parseNumber.ts';
import { repair } from './repair.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

/** Also diagnoses the tasks, which takes some seconds the first time. */
/** Call for a task that is printed with its diagnosis. */
function recordRepairShown({ reviews }: Pick<Session, 'reviews'>, { lab, diagnosis, chain }: TaskReport): void {
  if (diagnosis?.repair.length || chain) reviews.recordAnswerShown(lab);
}

function readReport(n: number | undefined): ExamReport {
  const { exam, reviews } = openDiagnosedSession();
  const report = exam.report(n);
  const diagnoses = completeDiagnoses(reviews.openExamDiagnoses(report));
  // The slips that they have found are part of the report.
  const diagnosed = addDiagnoses(diagnoses.size > 0 ? exam.report(report.number) : report, diagnoses);
  for (const task of diagnosed.tasks) recordRepairShown({ reviews }, task);
  return diagnosed;
}

/** Prints the score at once, and each task as soon as it is diagnosed. */
function printReport(n: number | undefined, style: TextStyle, isBrief: boolean): void {
  const { exam, reviews } = openSession();
  const report = exam.report(n);
  const diagnoses = new Map<number, SavedDiagnosis>();

  function diagnose(task: TaskReport): TaskReport {
    const single = { ...report, tasks: [task] };
    const found = completeDiagnoses(reviews.openExamDiagnoses(single));
    for (const [number, diagnosis] of found) diagnoses.set(number, diagnosis);
    const diagnosed = addDiagnoses(single, found).tasks[0] ?? task;
    recordRepairShown({ reviews }, diagnosed);
    return diagnosed;
  }
  function complete(): ExamReport {
    const pending = reviews.openPendingDiagnoses();
    const isComplete = diagnoses.size === 0 && !pending.nextJob();
    completeDiagnoses(pending);
    return isComplete ? report : addDiagnoses(exam.report(report.number), diagnoses);
  }

  for (const part of formatExamReport(report, style, { isBrief, completion: { diagnose, complete } })) writeOut(part);
}

/** Returns the solutions of the unsolved tasks, and records them as seen. */
function revealSolutions({ tasks, startedAt }: ExamReport): TaskSolutions {
  const { solutions, reviews } = openSession();
  const revealed = new Map<number, WorkedSolution>();
  for (const task of tasks.filter(({ points }) => points < 100)) {
    const solution = solutions.ofExamTask(task, reviews.findExamTask(startedAt, task.n));
    if (!solution) continue;
    solutions.recordSeen(solution);
    revealed.set(task.n, solution);
  }
  return revealed;
}

/** Asks whenever time is left. */
function confirmFinish(view: ExamView | undefined): boolean {
  if (!view || view.state === 'over') return true;
  const count = view.tasks.filter(({ state }) => state === 'new').length;
  const unopened = count === 0 ? '' : `, and have not opened ${count} of ${formatCount(view.tasks.length, 'task')}`;
  const question = `You have ${formatClockDuration(view.remaining)} left${unopened}. Finish the exam?`;
  return confirmLoss(formatStopQuestion(openUserLab(), question) ?? question);
}

/** Does not wait for the diagnoses. Repeats the score at the end, because the report is longer than a screen. */
function finishExam(style: TextStyle): void {
  const { exam, reviews } = openSession();
  if (!confirmFinish(exam.view())) return;

  const report = exam.finish();
  writeOut([...formatExamReport(report, style, { isBrief: true })].join(''));
  if (reviews.openExamDiagnoses({ ...report, tasks: report.tasks.filter(({ attempted }) => attempted) }).nextJob())
    writeOut(formatUserMessage(`\n${style.translations.format('report.findMistakes')}\n`));
  writeOut(`\n${style.theme.strong(describeVerdict(report, style.translations))}\n`);
}

function cancelExam(): void {
  const count = openSession().exam.cancel();
  const seen = count === 0 ? '' : `, except for the ${formatCount(count, 'task')} that you opened`;
  writeOut(`The exam was canceled without a result. Its tasks stay new${seen}.\n`);
}

/** Collects the values of a repeatable option. */
const collectValues = (text: string, before: readonly string[] = []): string[] => [...before, text];

/** Prints the remaining time and marks any time warning as seen. */
function printExamClock({ exam }: Session): void {
  writeOut(`${formatExamClock(exam.running(), detectOutputStyle())}\n`);
  exam.warningSeen();
}

const browserMessage = "As in the real exam, look things up on kubernetes.io, starting from each task's links.\n";
const shellMessage = 'Run `cka-lab shell` to open a shell for the exam.\n';
const startMessage =
  'Run `cka-lab exam task N` to open a task, and connect to its host with `ssh HOST`.\n' +
  'Run `cka-lab exam finish` when you are done, or `cka-lab exam cancel` to leave before you attempt a task.\n';

/** Prints what the user should know before the timer runs. Asks only if the exam differs from the request. */
function announceExam({ notes, caveat, set }: ExamPreview): boolean {
  const { translations } = detectTextStyle();
  const lines = [
    ...(set ? [set.title] : []),
    ...notes,
    ...(caveat ? [translations.format(`exam.caveats.${caveat}`)] : []),
  ];
  writeOut(formatUserMessage(joinLines(lines)));
  return notes.length === 0 || confirmLoss('Start the exam?');
}

function addStart(command: Command): void {
  command
    .command('start')
    .description('start an exam and its timer')
    .argument(
      '<exam>',
      'mock-a to mock-e (a to e for short), placement, generated, hard, random, or a topic, such as gateway',
      (id) => id.replace(/^[a-z]$/i, (letter) => `mock-${letter.toLowerCase()}`),
    )
    .option('--seed <number>', 'random seed, to repeat the same tasks and values', parseNumber)
    .option('--practice', 'allow the exam to be paused')
    .option(
      '--domain <name>',
      'random exam: select tasks from this domain, such as storage (repeatable)',
      collectValues,
    )
    .option(
      '--competency <words>',
      'random exam: select tasks from competencies that match these words, such as rbac (repeatable)',
      collectValues,
    )
    .option('--failed', 'random exam: select labs that you did not fully solve last time, most points lost first')
    .option('--minutes <number>', 'random or generated exam, or topic: time limit in minutes', parseNumber)
    .addOption(
      new Option(
        '--tasks <number>',
        'random exam or topic: number of tasks (topic: 5); the time limit is adjusted to match',
      )
        .argParser(parseNumber)
        .conflicts('minutes'),
    )
    .addOption(createYesOption())
    .action((id: string, { yes: _, ...given }: ExamOptions & { yes?: boolean }) => {
      const options = { ...given, drawnAt: Date.now() };
      const session = openSession();
      const { exam } = session;
      const before = session.current();
      if (!confirmDiscard(session, () => exam.validateStart(id, options))) return;

      if (!exam.isRunning && !announceExam(exam.preview(id, options))) return;

      const { prefersBrowser } = exam.start(id, options);
      writeOut(describeReplacedLab(session, before));
      if (id === hardExam.id) writeOut(hardExamNote);
      if (prefersBrowser) writeOut(browserMessage);
      writeOut(formatExamStatus(exam.running(), detectOutputStyle()));
      writeOut(formatUserMessage((detectLabShell() ? '' : shellMessage) + startMessage));
    });
}

/** A client of `serve` cannot prompt before it connects, so the task is connected at once while a server is running. */
function showTask({ exam }: Session, n: number): void {
  const lease = openUserLab();
  const { connected, tasks, state } = exam.running();
  const canOpen = state === 'running' && tasks.some((task) => task.n === n);
  const connects = canOpen && n !== connected && isServerRunning(lease.directory);
  const question = connects && formatConnectQuestion(lease, n);
  if (question && !confirmLoss(question)) return;

  const task = exam.select(n);
  if (connects) exam.connect(n);
  writeOut(formatExamTask(task, exam.running(), detectOutputStyle()));
  exam.warningSeen();
}

function addTask(command: Command): void {
  command
    .command('task')
    .description('show a task, and select its cluster for kubectl in your own shell')
    .argument('[n]', 'task number (default: the current task, or else the first)', parseNumber)
    .addOption(createYesOption())
    .action((n: number | undefined) => {
      const session = openSession();
      const { current, tasks } = session.exam.running();
      showTask(session, n ?? current ?? tasks[0]?.n ?? 1);
    });
  command
    .command('next')
    .description('show the task after the current one')
    .addOption(createYesOption())
    .action(() => {
      const session = openSession();
      const { current = 0, tasks } = session.exam.running();
      const next = tasks.find(({ n }) => n > current);
      if (!next) throw new SessionError('This is the last task. Run `cka-lab exam status` to list the tasks.');
      showTask(session, next.n);
    });
}

function addMark(command: Command, name: 'flag' | 'answer', description: string, words: [string, string]): void {
  command
    .command(name)
    .description(description)
    .argument('[n]', 'task number (default: the current task)', parseNumber)
    .action((given: number | undefined) => {
      const { exam } = openSession();
      const n = given ?? exam.running().current;
      if (n === undefined)
        throw new SessionError('No task is open. Specify a task number, or run `cka-lab exam next`.');

      const task = name === 'flag' ? exam.flag(n) : exam.markDone(n);
      const on = name === 'flag' ? task.flagged : task.answered;
      writeOut(`Task ${n} is ${on ? words[0] : words[1]}.\n`);
    });
}

function addPauseAndResume(command: Command): void {
  command
    .command('pause')
    .description('pause an exam that was started with --practice')
    .addOption(createYesOption())
    .action(() => {
      const session = openSession();
      const question = session.exam.running().practice && formatStopQuestion(openUserLab(), 'Pause the exam?');
      if (question && !confirmLoss(question)) return;
      session.exam.pause();
      printExamClock(session);
    });
  command
    .command('resume')
    .description('resume a paused exam')
    .action(() => {
      const session = openSession();
      session.exam.resume();
      printExamClock(session);
    });
}

/** Also added to the program, as an alias. */
export const report: AddCommand = (parent) => {
  parent
    .command('report')
    .description('show the report for a finished exam')
    .argument('[n]', 'exam attempt number, starting at 1 (default: the most recent)', parseNumber)
    .option('--json', 'print as JSON')
    .option('--markdown', 'print as Markdown')
    .option('--verbose', 'also show the checks of the solved tasks')
    .option('--solutions', 'also show the solutions of the unsolved tasks')
    .action(
      (
        n: number | undefined,
        options: { json?: boolean; markdown?: boolean; solutions?: boolean; verbose?: boolean },
      ) => {
        if (options.json) return writeOut(reportJson(readReport(n)));
        const style = detectTextStyle((parent.parent ?? parent).opts().lang);
        const isBrief = !options.verbose;
        if (!options.markdown && !options.solutions) return printReport(n, style, isBrief);

        const found = readReport(n);
        const solutions = options.solutions ? revealSolutions(found) : undefined;
        const { translations } = style;
        writeOut(
          options.markdown
            ? reportMarkdown(found, translations, solutions)
            : [...formatExamReport(found, style, { solutions, isBrief })].join(''),
        );
      },
    );
};

/** The user may have left out `start` before an exam, or `task` before a number. */
function rejectUnknownSubcommand(command: Command, word: string): never {
  if (/^\d+$/.test(word)) rejectUnknownCommand(command, word, `exam task ${word}`);
  const ids = [...readExams().map(({ id }) => id), 'generated', 'hard', 'random', 'placement'];
  const isExam = ids.includes(word) || ids.includes(`mock-${word.toLowerCase()}`);
  return rejectUnknownCommand(command, word, isExam ? `exam start ${word}` : undefined);
}

export const exam: AddCommand = (program) => {
  const command = program.command('exam').description('take a timed mock exam');
  command.on('command:*', ([word = '']: string[]) => rejectUnknownSubcommand(command, word));
  command
    .command('list')
    .description('list the available exams')
    .action(() => writeOut(formatExamList(openSession().exam.offers(), detectOutputStyle())));

  addStart(command);
  command
    .command('status')
    .description('show the status of each task and the remaining time')
    .action(() => {
      const session = openSession();
      writeOut(formatExamStatus(session.exam.running(), detectOutputStyle()));
      session.exam.warningSeen();
    });

  addTask(command);
  command
    .command('connect', { hidden: true })
    .argument('<n>', 'task number', parseNumber)
    .action((n: number) => openSession().exam.connect(n));

  command
    .command('notes')
    .description('print your notes from the current or most recent exam')
    .action(() =>
      writeOut(
        openSession().exam.notepad() ||
          `No notes yet. To take notes, press ${nameMenuKey()} in the app during an exam and select Notes.\n`,
      ),
    );

  addMark(command, 'flag', 'flag or unflag a task for review', ['flagged', 'no longer flagged']);
  addMark(command, 'answer', 'mark or unmark a task as answered', [
    'marked as answered',
    'no longer marked as answered',
  ]);

  addPauseAndResume(command);
  command
    .command('finish')
    .description('finish the exam and show the report')
    .addOption(createYesOption())
    .action(() => finishExam(detectTextStyle(program.opts().lang)));

  command.command('cancel').description('discard an exam in which you have not attempted a task').action(cancelExam);
  report(command);
  repair(command);
};
