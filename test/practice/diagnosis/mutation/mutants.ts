// The mutation test: injects one known mistake and harmless noise into a passing script, diagnoses it, and types the
// displayed hints until the task is solved.
import { readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { generateTask } from '#practice/families/index.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { type FollowedHints, followHints } from './follow.ts';
import { formatRepairMarkdown } from '#practice/diagnosis/hints.ts';
import { selectEffectiveLines } from '#practice/diagnosis/lines.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { forkCluster, recordLines, recordReference, type ScriptRun, splitScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask } from '#practice/diagnosis/types.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { prepareLabCached } from '../../labs/learner.ts';
import { listMutations, type Mutation } from './mutations.ts';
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
  /** A stray command or object or a free name was named as the mistake, or correct work was called a mistake. */
  accusesNoise: boolean;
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
function drawPassingScript(task: DiagnosedTask, choices: Choices): ScriptLine[] | undefined {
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
  return listFailures(task, forkCluster(play(task, lines).state)).length === 0 ? lines : undefined;
}

function isCulprit({ lines, index = -1 }: Mutation, named: number): boolean {
  const files = lines[index]?.text.match(/[\w-]+\.(ya?ml|json|conf|crt|csr|key|db|sh)\b/g) ?? [];
  const line = lines[named]?.text ?? '';
  const reads = (file: string): boolean => line.includes(file) || / -k |kustomize/.test(line);
  return named === index || (named > index && files.some(reads));
}

const accusedName = new RegExp(`${noisePrefix}|descibe|(is \`|has \`\\S*[nN]ame: )${freePrefix}`);

function judge(
  mutation: Mutation,
  { steps }: ScriptRun,
  { diagnoses, outcome }: FollowedHints,
): Omit<MutantResult, 'seed' | 'task'> {
  const { kind, description, lines, index } = mutation;
  const words = loadTranslations('en');
  const [first] = diagnoses;
  const text = formatPhrases(first?.what ?? [], words);
  const named = (first?.command ?? 0) - 1;
  const accusesPrefix = kind === 'prefix' && first !== undefined && first.kind !== 'unfinished';
  return {
    mutation: `${kind}: ${description}`,
    command: index === undefined ? 'omitted' : steps[index]?.hasFailed ? 'failed' : 'accepted',
    isBlameRight: index !== undefined && isCulprit(mutation, named),
    accusesNoise: accusesPrefix || lines[named]?.isNoise === true || accusedName.test(text),
    outcome,
    needsRetry: diagnoses.some(({ repair }) => repair[0]?.retry !== undefined),
    script: steps.map(({ line, hasFailed }, i) => `${i + 1}${i === index ? '*' : ''}${hasFailed ? '!' : ''} ${line}`),
    hints: diagnoses.map(
      (each) =>
        `${each.kind} ${each.command ?? '-'}: ${formatPhrases(each.what, words)}\n${formatRepairMarkdown(each.repair, words)}`,
    ),
  };
}

/** A seed draws a task, a route through it, noise, and mutations of several kinds. Those that still pass are left out. */
export function runMutants(seed: number, onlyKind?: string): MutantResult[] {
  const choices = new Choices(seed);
  const lab = drawLab(seed, choices);
  const { state: start, before } = prepareLabCached(lab);
  const task = { lab, before, start };
  const lines = drawPassingScript(task, choices);
  if (!lines) return [];
  const byKind = new Map(choices.shuffle(listMutations(lab, lines)).map((mutation) => [mutation.kind, mutation]));
  const options = { maxWork: maxDiagnosisWork.patient, solution: recordReference(task, lab.solution) };
  return choices
    .shuffle([...byKind.values()])
    .slice(0, mutantsPerSeed)
    .filter(({ kind }) => kind === (onlyKind ?? kind))
    .flatMap((mutation) => {
      const work = play(task, mutation.lines);
      const followed = followHints(task, work, options);
      const isHarmless = followed.outcome === 'solved' && followed.diagnoses.length === 0;
      return isHarmless ? [] : { seed, task: lab.id, ...judge(mutation, work, followed) };
    });
}

export const isDeadEnd = ({ outcome }: MutantResult): boolean => outcome !== 'solved' && outcome !== 'restarted';

export function summarizeMutants(results: readonly MutantResult[]): Record<string, number | string> {
  const count = (test: (result: MutantResult) => boolean): number => results.filter(test).length;
  const countRight = (command: MutantResult['command']): string =>
    `${count((each) => each.command === command && each.isBlameRight)} of ${count((each) => each.command === command)}`;
  return {
    Mutants: results.length,
    'Noise accused': count(({ accusesNoise }) => accusesNoise),
    'Dead ends': count(isDeadEnd),
    'Diffs that do not apply': count(({ outcome }) => outcome === 'mismatch'),
    'Solved only by a retry': count(({ needsRetry }) => needsRetry),
    'Right command, if accepted': countRight('accepted'),
    'Right command, if it failed': countRight('failed'),
  };
}
