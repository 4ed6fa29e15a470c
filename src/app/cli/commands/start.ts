// cka-lab start [LAB]: starts a lab, by default the recommended one, and prints its task. With --kubeconfig, it runs the lab on a real cluster after
// confirmation.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import { joinLines } from '#lib/strings.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import type { TaskLevel } from '#practice/families/family.ts';
import {
  faultLayerNames,
  formatIncidentId,
  type IncidentOptions,
  type Lab,
  levelNameOf,
  maxIncidentSeed,
  PreparationError,
} from '#practice/labs/index.ts';
import { finalCheckItem } from '#practice/progress/study/index.ts';
import {
  type OpenLab,
  printable,
  type RealLabPlan,
  type RealServer,
  rulesOf,
  type Session,
  SessionError,
} from '#practice/session/index.ts';
import { readLab } from '../../content/labs.ts';
import { readScenarioOrCourse } from '../../content/scenarios.ts';
import { openRealLabs, openRealServer, withKubectlErrors } from '../../remote/labs.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { detectLabShell } from '../../system/callingShell.ts';
import { confirmRealChange, isTypedCommand, isYesAssumed } from '../../system/confirm.ts';
import { formatUserMessage, quoteShellArgument, substituteInvocation } from '../../system/invocation.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import { formatPreflight } from '../../ui/text/setup.ts';
import { mayBeFileName } from '../inProcess.ts';
import { taskJson } from '../text/json.ts';
import { detectOutputStyle, inEnglish } from '../text/outputStyle.ts';
import { formatRealClusterInstructions, formatRealClusterPlan } from '../text/realClusterText.ts';
import { describeReplacedLab, nameOpenLab } from '../text/resultText.ts';
import { formatOpenedPage } from '../text/stepText.ts';
import { formatLabTask } from '../text/taskText.ts';
import { formatTopicLine } from '../text/topicText.ts';
import { confirmDiscard } from './confirmDiscard.ts';
import { openDiagnosedSession } from './diagnosedSession.ts';
import { createLevelOption } from './levelOption.ts';
import { parseNumber } from './parseNumber.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

/** Printed outside a lab shell, where kubectl and ssh are the user's real tools. */
const shellMessage = 'Run `cka-lab shell` to open a shell for the task. There, its files are in ~.\n';
const practiceMessage = 'Run `cka-lab check` to check your work, or `cka-lab hint` for a hint.\n';
const describeTest = (open: OpenLab): string =>
  `This is a ${nameOpenLab(open)}, with no checks or hints. Run \`cka-lab submit\` when you are done.\nIf you stop it or open something else, it is graded as it is.\n`;

/** False if the user leaves the choice to cka-lab. */
const isLabId = (id: string | undefined): id is string => id !== undefined && id !== 'next';

interface StartOptions {
  kubeconfig?: string;
  context?: string;
  level?: TaskLevel;
  layer?: IncidentOptions['layer'];
  seed?: number;
}

/** A real cluster may belong to a company, so creating resources there always requires explicit confirmation. */
function confirmPlan(plan: RealLabPlan, server: RealServer): boolean {
  writeOut(substituteInvocation(formatRealClusterPlan(plan, server, detectOutputStyle())));
  return confirmRealChange(
    'Prepare the lab on this cluster?',
    new SessionError('No resources were created. Use --yes to confirm when not running interactively.'),
  );
}

function startOnRealCluster(id: string | undefined, kubeconfig: string, { context }: StartOptions): void {
  if (!isLabId(id))
    throw new SessionError(
      '--kubeconfig requires a lab ID. Run `cka-lab labs --anywhere` to list the labs that run on a real cluster.',
    );
  openSession().refuseWhenBusy();
  const { session, labs } = openRealLabs();
  withKubectlErrors(() => {
    const server = openRealServer(kubeconfig, context);
    writeOut('Checking which resources the lab would create...\n\n');

    const plan = labs.plan(id, server);
    if (!confirmPlan(plan, server)) return writeOut('Canceled. No resources were created.\n');

    writeOut('Preparing the lab...\n');
    labs.prepare(plan, server, (text) => writeOut(`${text}\n`));
    writeOut('\n');
    writeOut(
      formatLabTask(session.opened(), detectOutputStyle()) +
        substituteInvocation(formatRealClusterInstructions(server)),
    );

    session.taskShown();
  });
}

/** `before` is the lab that was open before. */
export function printStartedLab(session: Session, before: OpenLab | undefined): void {
  const open = session.opened();
  writeOut((open.steps ? formatOpenedPage : formatLabTask)(open, detectOutputStyle()));
  writeOut(describeReplacedLab(session, before));
  const isOutsideShell = !open.steps && !detectLabShell();
  if (isOutsideShell) writeOut(formatUserMessage(shellMessage));
  if (rulesOf(open).isGraded) writeOut(formatUserMessage(describeTest(open)));
  else if (isOutsideShell) writeOut(formatUserMessage(practiceMessage));
}

/** Starts a lab that need not be bundled. */
export function startWithoutApp(session: Session, lab: Lab, json = false): void {
  const { theme } = detectOutputStyle();
  const preflight = lab.source ? formatPreflight(lab.source, inEnglish(detectOutputStyle()).translations) : [];
  if (!json && preflight.length > 0) writeOut(joinLines([...preflight.map((line) => theme.warning(line)), '']));

  const before = session.current();
  if (!confirmDiscard(session)) return;

  try {
    session.play(lab);
  } catch (error) {
    throw error instanceof PreparationError ? new SessionError(`The lab's setup step ${error.message}`) : error;
  }

  session.leaveIntro();
  if (json) writeOut(taskJson(session.opened()));
  else printStartedLab(session, before);
  if (json && before && rulesOf(before).isGraded) writeError(describeReplacedLab(session, before));
  session.taskShown();
}

/** Returns false if the user chose to keep the current lab. */
function startOnSimulatedCluster(id: string | undefined, heading = ''): boolean {
  const session = openSession();
  const before = session.current();
  if (before && !before.solved && id === undefined && !isTypedCommand() && !isYesAssumed())
    throw new SessionError(
      `The ${nameOpenLab(before)} ${before.lab.id} is in progress. Run \`cka-lab task\` to show its task, or \`cka-lab start next\` to ${rulesOf(before).isGraded ? 'have it graded' : 'discard your work'} and start the recommended lab.`,
    );

  if (!confirmDiscard(session, () => isLabId(id) && session.requireLab(id))) return false;
  const { repairs } = session.reviews;
  const next = isLabId(id) ? undefined : openDiagnosedSession().progress.next();
  const { lab, why } = next ?? { lab: { id: id ?? '' }, why: undefined };
  const lost = next && (repairs.findWork(next.cause) ?? repairs.findLostToday(lab.id));
  if (lost && before?.lab.id !== lab.id) repairs.open(lost);
  else session.start(lab.id);
  session.leaveIntro();
  if (why) writeOut(formatUserMessage(`Recommended lab: ${lab.id}\n${why}\n\n`));
  writeOut(heading);
  printStartedLab(session, before);
  session.taskShown();
  return true;
}

export function parseSeed(text: string): number {
  const seed = parseNumber(text);
  if (seed > maxIncidentSeed) throw new InvalidArgumentError(`Expected a number up to ${maxIncidentSeed}.`);
  return seed;
}

function startGeneratedTask(family: string, { level = 2, seed }: StartOptions): void {
  const id = openSession().generated.pick(family, level, seed);
  if (startOnSimulatedCluster(id)) writeOut(formatUserMessage(`To repeat this task, run \`cka-lab start ${id}\`.\n`));
}

export function drawIncident({ level = 1, layer, seed: given }: StartOptions): IncidentOptions {
  const options = { level, layer };
  const seed = given ?? openSession().progress.freshIncidentSeed({ ...options, seed: Date.now() % 1_000_000 });
  return { ...options, seed };
}

export function startIncident(options: StartOptions): void {
  const { level, layer, seed } = drawIncident(options);
  if (!startOnSimulatedCluster(formatIncidentId({ level, layer, seed }))) return;

  const flags = `--level ${levelNameOf(level)}${layer ? ` --layer ${layer}` : ''} --seed ${seed}`;
  writeOut(formatUserMessage(`To repeat this incident, run \`cka-lab start incident ${flags}\`.\n`));
}

function startFinalCheck({ seed, ...others }: StartOptions): void {
  const [flag] = Object.keys(others);
  if (flag) throw new SessionError(`--${flag} does not apply to a final check.`);

  const session = openSession();
  const before = session.current();
  if (!confirmDiscard(session)) return;

  session.finalChecks.start(seed);
  printStartedLab(session, before);
  session.taskShown();
}

/** Returns the ID of the lab with this title, or else the text itself. Today's list also has generated tasks. */
function resolveTitle(text: string): string {
  if (/^[a-z\d-]+$/.test(text)) return text;
  const session = openSession();
  const hasTitle = ({ title }: { title: string }): boolean => title.toLowerCase() === text.trim().toLowerCase();
  const listed = [...session.labs().map(({ lab }) => lab), ...listTaskFamilies()].find(hasTitle);
  const found =
    listed ?? session.progress.plan().items.find((item) => /^(lab|incident)$/.test(item.kind) && hasTitle(item));
  return found?.id ?? text;
}

/** The ID of a built-in lab takes precedence over a directory of that name. */
function refuseLabDirectory(name: string): void {
  const hasLab = ['lab.yaml', 'index.json', 'structure.json'].some((file) => existsSync(join(name, file)));
  const isPath = /[/\\]|^\.+$/.test(name) && existsSync(name);
  if (isPath || (hasLab && !readLab(name)))
    throw new SessionError(
      `${printable(name)} is a directory. To open the lab or the scenario in it, run \`cka-lab play ${printable(quoteShellArgument(name))}\`.`,
    );
}

function isLabFile(name: string): boolean {
  if (!mayBeFileName(name)) return false;
  if (existsSync(name)) return !statSync(name).isDirectory();
  return /\.ya?ml$/i.test(name) && resolveTitle(name) === name;
}

function startLabFile(path: string, options: StartOptions): void {
  const [flag] = Object.keys(options);
  if (flag) throw new SessionError(`--${flag} does not apply to a lab from a file.`);
  const found = readScenarioOrCourse(path, 'start');
  if ('course' in found)
    throw new SessionError(
      `${printable(path)} is a course. To open it, run \`cka-lab play ${printable(quoteShellArgument(path))}\`.`,
    );
  const session = openSession();
  session.refuseInExam();
  startWithoutApp(session, found.lab);
}

function startLabOrTopic(name: string | undefined): void {
  const choice = isLabId(name) ? openSession().progress.pickTopicLab(name) : undefined;
  startOnSimulatedCluster(choice?.task.id ?? name, formatTopicLine(name, choice?.topic));
}

function startLab(name: string | undefined, options: StartOptions): void {
  if (name) refuseLabDirectory(name);
  const id = name && resolveTitle(name);
  const isIncident = id === 'incident';
  if (options.layer && !isIncident) throw new SessionError('--layer applies only to `cka-lab start incident`.');
  const family = id?.startsWith('gen-') ? listTaskFamilies().find((candidate) => candidate.id === id) : undefined;
  if (!family && !isIncident && (options.level ?? options.seed) !== undefined)
    throw new SessionError(
      '--level and --seed require `incident` or a family of generated tasks. Run `cka-lab labs --generated` to list the families.',
    );
  if (options.kubeconfig !== undefined) {
    if (family || isIncident) throw new SessionError('Generated tasks do not run on a real cluster.');
    startOnRealCluster(id, options.kubeconfig, options);
  } else if (options.context !== undefined) throw new SessionError('--context requires --kubeconfig.');
  else if (isIncident) startIncident(options);
  else if (family) startGeneratedTask(family.id, options);
  else startLabOrTopic(id);
}

export const start: AddCommand = (program) => {
  program
    .command('start')
    .description('start a lab, by default the recommended one')
    .argument(
      '[lab]',
      'an ID or a title from `cka-lab labs` or `cka-lab labs --generated`, a topic such as pvc, the YAML file of a lab, incident for a cluster with random faults, final-check for an answer to verify, or next for the recommended lab (default)',
    )
    .addOption(createLevelOption('level of a generated task (default: exam) or an incident (default: easy)'))
    .addOption(new Option('--layer <layer>', 'incident: include a fault in this layer').choices(faultLayerNames))
    .option('--seed <number>', 'generated task, incident, or final check: random seed, to repeat a task', parseSeed)
    .option(
      '--kubeconfig <file>',
      'run the lab in new namespaces on the real cluster in this kubeconfig (requires confirmation)',
    )
    .option('--context <name>', 'context to use from the kubeconfig (default: its current context)')
    .addOption(createYesOption())
    .action((id: string | undefined, { yes: _, ...options }: StartOptions & { yes?: boolean }) => {
      if (id === finalCheckItem.id) startFinalCheck(options);
      else if (id && isLabFile(id)) startLabFile(id, options);
      else startLab(id, options);
    });
};
