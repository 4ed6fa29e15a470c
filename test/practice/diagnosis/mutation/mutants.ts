// The mutation test: injects one known mistake and harmless noise into a passing script, diagnoses it, and types the
// displayed hints until the task is solved.
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { listStateDifferences } from '#practice/diagnosis/compare/index.ts';
import { isWait, selectEffectiveLines } from '#practice/diagnosis/lines.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { forkCluster, recordLines, recordReference, type ScriptRun, splitScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask } from '#practice/diagnosis/types.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { statesNamespace } from '#practice/labs/stated.ts';
import { formatRepairMarkdown } from '#practice/session/hints/text.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { createIncidentWith, prepareIncident } from '../../labs/incidents/proof.ts';
import { prepareLabCached } from '../../labs/learner.ts';
import { type Submission, submitWork } from '../submission.ts';
import { type FollowedHints, followHints } from './follow.ts';
import {
  addUnrelatedFailure,
  combineMutations,
  listCopies,
  listMutations,
  listSecondValues,
  type Mutation,
} from './mutations.ts';
import { addNoise, freePrefix, noisePrefix, renameFreeNames, respell, type ScriptLine } from './noise.ts';
import { Choices } from './random.ts';

export interface MutantResult {
  seed: number;
  task: string;
  mutation: string;
  /** How the changed command ended. */
  command: 'accepted' | 'failed' | 'omitted';
  /** Whether the first command that is named is the changed one, or one that reads its file. */
  isBlameRight: boolean;
  /**
   * A stray command or object or a free name was named as the mistake, correct work was called a mistake, or a second
   * mistake was announced that does not exist.
   */
  accusesNoise: boolean;
  /** Set if the hints have named a second mistake: whether the first diagnosis said that there is more. */
  announcesOther?: boolean;
  /** Set if only a `-n` that the task states was left out: whether that is saved as a slip, and is no gap. */
  isNamespaceSlip?: boolean;
  /** The kinds of the saved slips. */
  slips: string[];
  opensLoss: boolean;
  outcome: FollowedHints['outcome'];
  needsRetry: boolean;
  script: string[];
  hints: string[];
}

const mutantsPerSeed = 4;

function drawLab(seed: number, choices: Choices): Lab {
  const [written] = choices.shuffle(readLabs().filter(({ steps }) => !steps));
  const [family = ''] = choices.shuffle(listTaskFamilies().map(({ id }) => id));
  const [level = 2] = choices.shuffle([1, 2, 3] as const);
  const template = written && choices.oneIn(2) ? written : generateTask({ family, level, seed });
  return withValues(template, drawValues(template, 0));
}

const play = (task: DiagnosedTask, lines: readonly ScriptLine[]): ScriptRun =>
  recordLines(
    task,
    lines.map(({ text }) => text),
  );

/** Returns undefined if the noise is not harmless in this task. */
function drawPassingScript(task: DiagnosedTask, choices: Choices): { lines: ScriptLine[]; run: ScriptRun } | undefined {
  const { lab } = task;
  const [other] = choices.shuffle(Object.values(lab.also).filter((text) => !text.includes('# Proof only:')));
  const all = splitScript(other && choices.oneIn(2) ? other : lab.solution);
  const effective = selectEffectiveLines(all);
  const renamed = renameFreeNames(
    lab,
    all.filter((line) => effective.has(line)),
  );
  const lines = addNoise(
    renamed.map((line) => respell(line, choices)),
    choices,
  );
  const run = play(task, lines);
  return listFailures(task, forkCluster(run.state)).length === 0 ? { lines, run } : undefined;
}

function isCulprit(lines: readonly ScriptLine[], index: number, named: number): boolean {
  const files = lines[index]?.text.match(/[\w-]+\.(ya?ml|json|conf|crt|csr|key|db|sh)\b/g) ?? [];
  const line = lines[named]?.text ?? '';
  const reads = (file: string): boolean => line.includes(file) || / -k |kustomize/.test(line);
  return named === index || (named > index && files.some(reads));
}

const accusedName = new RegExp(`${noisePrefix}|descibe|(is \`|has \`\\S*[nN]ame: )${freePrefix}`);

function judge(
  { lab }: DiagnosedTask,
  mutation: Mutation,
  { steps }: ScriptRun,
  { slips, opensLoss, diagnosis }: Submission,
  { diagnoses, outcome }: FollowedHints,
): Omit<MutantResult, 'seed' | 'task'> {
  const { kind, description, lines, index, otherIndex } = mutation;
  const words = loadTranslations('en');
  const [first] = diagnoses;
  const text = formatPhrases(first?.what ?? [], words);
  const named = (first?.command ?? 0) - 1;
  const accusesPrefix = kind === 'prefix' && first !== undefined && first.kind !== 'unfinished';
  const inventsOther = otherIndex === undefined && !!first?.others;
  const namespace = kind === 'missingNamespace' ? /([\w-]+) ->/.exec(description)?.[1] : undefined;
  const kinds = slips.map((slip) => slip.kind);
  return {
    mutation: `${kind}: ${description}`,
    command: index === undefined ? 'omitted' : steps[index]?.hasFailed ? 'failed' : 'accepted',
    isBlameRight: [index, otherIndex].some((each) => each !== undefined && isCulprit(lines, each, named)),
    ...(otherIndex !== undefined &&
      diagnoses[1]?.kind === 'mistake' && { announcesOther: !!(first?.others || first?.unexplained) }),
    accusesNoise: accusesPrefix || inventsOther || lines[named]?.isNoise === true || accusedName.test(text),
    ...(namespace &&
      statesNamespace(lab, namespace) && { isNamespaceSlip: kinds.includes('namespace') && !diagnosis?.gap }),
    slips: kinds,
    opensLoss,
    outcome,
    needsRetry: diagnoses.some(({ repair }) => repair[0]?.retry !== undefined),
    script: steps.map(({ line, hasFailed }, i) => `${i + 1}${i === index ? '*' : ''}${hasFailed ? '!' : ''} ${line}`),
    hints: diagnoses.map(
      (each) =>
        `${each.kind} ${each.command ?? '-'}: ${formatPhrases(each.what, words)}\n${formatRepairMarkdown(each.repair, words)}`,
    ),
  };
}

function followMutants(seed: number, task: DiagnosedTask, mutations: readonly Mutation[]): MutantResult[] {
  if (mutations.length === 0) return [];
  const { lab } = task;
  const options = {
    maxWork: maxDiagnosisWork.patient,
    solution: recordReference(task, lab.incident ? '' : lab.solution),
  };
  return mutations.flatMap((mutation) => {
    const work = play(task, mutation.lines);
    // A rejected value leaves an incident as it was, and its hints then follow the fault.
    if (lab.incident && work.steps[mutation.index ?? 0]?.effects?.error) return [];
    const submission = submitWork(task, work, options.solution);
    const followed = followHints(task, work, options, submission.diagnosis);
    const isHarmless = followed.outcome === 'solved' && followed.diagnoses.length === 0;
    return isHarmless ? [] : { seed, task: lab.id, ...judge(task, mutation, work, submission, followed) };
  });
}

function runInTask(seed: number, isSelected: (mutation: Mutation) => boolean): MutantResult[] {
  const choices = new Choices(seed);
  const lab = drawLab(seed, choices);
  const { state: start, before } = prepareLabCached(lab);
  const task = { lab, before, start };
  const passing = drawPassingScript(task, choices);
  if (!passing) return [];
  const { lines, run } = passing;
  const all = choices.shuffle(listMutations(lab, lines));
  const byKind = new Map(all.map((mutation) => [mutation.kind, mutation]));
  const mutations = [
    ...choices.shuffle([...byKind.values()]).slice(0, mutantsPerSeed),
    ...choices.shuffle(listCopies(lines, run)).slice(0, 1),
    ...(choices.oneIn(2) ? combineMutations(all, lines) : []),
    ...addUnrelatedFailure(all, run, choices),
  ];
  // Every task that has a namespace to leave out tests that rule.
  const selected = new Set([...mutations, ...[byKind.get('missingNamespace') ?? []].flat()]);
  return followMutants(seed, task, [...selected].filter(isSelected));
}

/** Takes the first fault whose repair writes a value. */
function runInIncident(seed: number): MutantResult[] {
  const choices = new Choices(seed);
  const [fault] = choices
    .shuffle(readIncidentCatalog().faults)
    .filter(({ repair }) => /\b(patch|sed|set) /.test(repair));
  if (!fault) return [];
  const lab = createIncidentWith(fault.id, seed);
  const { state: start, before } = prepareIncident(lab);
  const task = { lab, before, start };
  const { steps, state } = recordReference(task, lab.solution);
  const script = steps.filter(({ line, effects }) => effects && !isWait(line)).map(({ line }) => line);
  const lines = [`kubectl create configmap ${noisePrefix}notes`, ...script, 'sleep 45'].map((text) => ({
    text,
    isNoise: !script.includes(text),
  }));
  const mutations = listSecondValues(lines, listStateDifferences(task, start, state));
  return followMutants(seed, task, choices.shuffle(mutations).slice(0, 1)).map((each) => ({ ...each, task: fault.id }));
}

/**
 * A seed draws a task, a route through it, noise, and mutations of several kinds. Those that still pass are left out.
 * Every fourth seed also draws an incident.
 */
export function runMutants(seed: number, onlyKind?: string): MutantResult[] {
  const hasIncident = onlyKind ? onlyKind === 'secondValue' : seed % 4 === 0;
  return [
    ...(onlyKind === 'secondValue' ? [] : runInTask(seed, ({ kind }) => kind === (onlyKind ?? kind))),
    ...(hasIncident ? runInIncident(seed) : []),
  ];
}

export const isDeadEnd = ({ outcome }: MutantResult): boolean => !['solved', 'restarted', 'ownHints'].includes(outcome);

const isUnrelated = ({ mutation }: MutantResult): boolean => mutation.startsWith('unrelatedFailure');

export const breaksRule = (result: MutantResult): boolean =>
  isDeadEnd(result) || result.isNamespaceSlip === false || (isUnrelated(result) && result.accusesNoise);

export function summarizeMutants(results: readonly MutantResult[]): Record<string, number | string> {
  const count = (test: (result: MutantResult) => boolean): number => results.filter(test).length;
  const countRight = (command: MutantResult['command']): string =>
    `${count((each) => each.command === command && each.isBlameRight)} of ${count((each) => each.command === command)}`;
  return {
    Mutants: results.length,
    'Noise accused': count(({ accusesNoise }) => accusesNoise),
    'Unrelated failures named': `${count((each) => isUnrelated(each) && each.accusesNoise)} of ${count(isUnrelated)}`,
    'Missing -n saved as a slip': `${count(({ isNamespaceSlip }) => isNamespaceSlip === true)} of ${count((each) => 'isNamespaceSlip' in each)}`,
    'Missing -n that opens a loss': count((each) => 'isNamespaceSlip' in each && each.opensLoss),
    'Dead ends': count(isDeadEnd),
    'Diffs that do not apply': count(({ outcome }) => outcome === 'mismatch'),
    'Repairs that add a finding': count(({ outcome }) => outcome === 'damage'),
    'Second mistakes announced': `${count(({ announcesOther }) => announcesOther === true)} of ${count((each) => 'announcesOther' in each)}`,
    'Solved only by a retry': count(({ needsRetry }) => needsRetry),
    "Left to the task's own hints": count(({ outcome }) => outcome === 'ownHints'),
    'Right command, if accepted': countRight('accepted'),
    'Right command, if it failed': countRight('failed'),
  };
}
