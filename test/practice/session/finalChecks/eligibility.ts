// Decides which scripts of a task make a fair final check. The cheap conditions come first.

import { lastAppliedAnnotation } from '#clients/kubectl/verbs/lastApplied.ts';
import type { ClusterState } from '#cluster/index.ts';
import { allMachines } from '#cluster/state.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { WriteRequest } from '#lib/effects.ts';
import { type Difference, isMissing, isRestart } from '#practice/diagnosis/compare/difference.ts';
import { listStateDifferences } from '#practice/diagnosis/compare/index.ts';
import { isWait } from '#practice/diagnosis/lines.ts';
import { forkCluster, recordReference, type ScriptRun } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask, RepairStep } from '#practice/diagnosis/types.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { declaredReleaseOf, drawValues, withValues } from '#practice/labs/index.ts';
import {
  answerDuration,
  describeAnswer,
  isRightAnswer,
  type PlantedAnswer,
  plantAnswer,
  solutionName,
} from '#practice/session/finalChecks/answer.ts';
import { compareVerifications } from '#practice/session/finalChecks/explanation.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { runVerification, type VerifyingCommand } from '#practice/walkthrough/verification.ts';
import { settledClusterState } from '../../../initialClusters.ts';
import { followHints } from '../../diagnosis/mutation/follow.ts';

const maxRepairSteps = 3;

/** The Pods of an answer need this many milliseconds to start or stop. */
const settleTime = 45_000;

const listWrites = ({ commands }: PlantedAnswer): WriteRequest[] =>
  commands.flatMap(({ effects }) => effects?.writes ?? []).filter(({ outcome }) => outcome === 'accepted');

/** A ClusterRole in place of a Role is a mistake, and not a missing step. */
const kindOf = ({ kind }: WriteRequest): string => kind.replace(/^Cluster/, '');

/** What `ls` shows in the directories in which a candidate works. */
const listVisibleFiles = (state: ClusterState): string =>
  allMachines(state)
    .flatMap(({ name, files }) =>
      Object.keys(files).flatMap((path) =>
        /^\/(home|root|tmp|opt(?!\/local-path))\//.test(path) && !path.includes('/.') ? name + path : [],
      ),
    )
    .sort()
    .join();

/** By object, whether it has the annotation of `kubectl apply`. */
const mapAppliedObjects = ({ state }: PlantedAnswer): Map<string, boolean> =>
  new Map(
    listStoredObjects(state).map(({ kind, metadata: { namespace, name, annotations = {} } }) => [
      `${kind}/${namespace}/${name}`,
      lastAppliedAnnotation in annotations,
    ]),
  );

/** False if an object has the annotation that no right answer gives it, or the reverse. */
function isWrittenAlike(answer: PlantedAnswer, rightAnswers: readonly PlantedAnswer[]): boolean {
  const others = rightAnswers.map(mapAppliedObjects);
  return [...mapAppliedObjects(answer)].every(([id, isApplied]) =>
    others.some((right) => right.get(id) !== !isApplied),
  );
}

/** The words and numbers of a value, without its field names. */
function listWords(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(listWords);
  return String(value ?? '').match(/\w+([.-]\w+)*/g) ?? [];
}

const listTypedWords = ({ command, edit }: RepairStep): string[] =>
  listWords(edit ? edit.filter((line) => line.startsWith('+')) : command);

export class FinalCheckJudge {
  readonly task: DiagnosedTask;
  private readonly solution: PlantedAnswer;
  private readonly rightAnswers: PlantedAnswer[] = [];
  private verification: VerifyingCommand[] | undefined;
  private reference: ScriptRun | undefined;

  /** By default, a repair must be found with a fraction of the work that a hint may take. */
  constructor(
    id: string,
    private readonly maxWork = maxDiagnosisWork.quick,
  ) {
    const options = parseGeneratedId(id);
    if (!options) throw new Error(`${id} is not a generated task`);
    const template = generateTask(options);
    const lab = withValues(template, drawValues(template, 0));
    const initial = settledClusterState(lab.profile, '2026-03-02T10:00:00Z', declaredReleaseOf(lab));
    const { state, before } = prepareLabCluster(lab, initial);
    this.task = { lab, before, start: state };
    this.solution = plantAnswer(this.task, solutionName);
  }

  /** Returns why a script is unsuitable, or undefined if it is suitable. Judge the right answers first. */
  findObjection(name: string): string | undefined {
    if (name !== solutionName && !describeAnswer(this.task.lab, name)) return 'has no usable description';
    const answer = name === solutionName ? this.solution : plantAnswer(this.task, name);
    if (answer.time > answerDuration - settleTime) return 'takes too long';
    if (listVisibleFiles(answer.state) !== listVisibleFiles(this.solution.state)) return 'leaves other files';
    const changes = listStateDifferences(this.task, answer.state, this.task.start).filter((each) => !isRestart(each));
    // The user could not compare the answer with what it has replaced.
    if (changes.some((each) => each.type === 'object' && isMissing(each))) return 'deletes an object';
    if (isRightAnswer(name)) return this.judgeRightAnswer(answer);
    if (changes.length === 0 || !this.looksFinished(answer)) return 'looks unfinished';
    if (!isWrittenAlike(answer, [this.solution, ...this.rightAnswers])) return 'is given away by an annotation';
    return this.judgeRepair(answer, changes) ?? this.judgeVerification(answer);
  }

  private verify(answer: PlantedAnswer): VerifyingCommand[] {
    if (answer !== this.solution) return runVerification(this.task.lab, answer.state);
    this.verification ??= runVerification(this.task.lab, answer.state);
    return this.verification;
  }

  private judgeRightAnswer(answer: PlantedAnswer): string | undefined {
    if (listFailures(this.task, forkCluster(answer.state)).length > 0) return 'loses points';
    if (!this.verify(answer).every(({ isAsExpected }) => isAsExpected)) return 'fails the verification';
    this.rightAnswers.push(answer);
    return undefined;
  }

  /** No command has printed an error, and every kind of object that the solution creates has been written. */
  private looksFinished(answer: PlantedAnswer): boolean {
    if (answer.commands.some(({ line, hasFailed, effects }) => !isWait(line) && (hasFailed || effects?.error)))
      return false;
    const written = new Set(listWrites(answer).map(kindOf));
    return listWrites(this.solution).every((write) => write.verb !== 'create' || written.has(kindOf(write)));
  }

  /**
   * The task's own proofs show that the solution's values are in the task or in its starting state. A repair may therefore
   * use any of them, unless the answer has overwritten it.
   */
  private judgeRepair({ state }: PlantedAnswer, changes: readonly Difference[]): string | undefined {
    const { lab } = this.task;
    this.reference ??= recordReference(this.task, lab.solution);
    const { outcome, diagnoses, commandCount } = followHints(
      { ...this.task, lab: { ...lab, wrong: {} } },
      { steps: [], state },
      { maxWork: this.maxWork, solution: this.reference },
    );
    if (outcome !== 'solved') return `has no repair (${outcome})`;
    if (commandCount === 0) return 'passes without a repair';
    if (commandCount > maxRepairSteps) return 'needs a long repair';
    const wordsOf = (side: 'mine' | 'reference'): string[] =>
      changes.flatMap((each) => ('mine' in each ? listWords(each[side]) : []));
    const known = new Set([...listWords(lab.task), ...wordsOf('mine')]);
    const typed = new Set(diagnoses.flatMap(({ repair }) => repair).flatMap(listTypedWords));
    const lost = wordsOf('reference').find((word) => typed.has(word) && !known.has(word));
    return lost === undefined ? undefined : `needs an overwritten value (${lost})`;
  }

  /** The result of a final check must compare two outputs that differ visibly. */
  judgeVerification(answer: PlantedAnswer): string | undefined {
    const { commands, difference } = compareVerifications(this.task, answer.state, this.solution.state);
    if (!difference) return 'is not revealed';
    const [shown, compared] = [commands.flatMap(({ output }) => output), difference.lines].map((lines) =>
      lines.map((line) => line.trim().replace(/\s+/g, ' ')).join('\n'),
    );
    // Lines that the solution does not print are a part of the output, or all of it.
    return compared !== '' && (shown !== compared || difference.kind === 'without')
      ? undefined
      : 'prints the same as the solution';
  }
}
