// Follows the command lines of one drill, and collects those that were wrong.
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import type { CommandEffects } from '#lib/effects.ts';
import type { LabScore } from '../../../labs/index.ts';
import { findRightLine } from './correction.ts';
import { findReplacedAnswer } from './fileMistakes.ts';
import { findMistake, findRetractedLine, findSurplusChange, isUnsolvable } from './rule.ts';
import { hasRunChangingCommand, hasWritten, listAcceptedWrites, listWrittenFiles } from './steps.ts';
import type { AnswerStep, DrillMistake, DrillSlip, DrillTask } from './types.ts';

export type { DrillSlip } from './types.ts';

/** A tool can derive a name from one in the goal, as Kustomize adds a hash. The user never types it, so it is not shown. */
function withoutGeneratedValues({ lab }: DrillTask, mistake: DrillMistake): DrillMistake {
  const { kind, subject, expected = '' } = mistake;
  const stem = /^(.+)-[a-z0-9]{5,}$/.exec(expected)?.[1];
  const isGenerated =
    stem !== undefined && lab.task.includes(stem) && !`${lab.task} ${lab.solution}`.includes(expected);
  return isGenerated ? { kind: kind === 'name' ? 'value' : kind, subject } : mistake;
}

export class AnswerHistory {
  /** In the order in which they were typed. The drill is right the first time if there are none. */
  readonly slips: DrillSlip[] = [];
  /** The last write has deleted an incomplete answer. That is a repair, so only the earlier line was wrong. */
  hasRetracted = false;
  /** The last line wrote something, or succeeded with a command that found nothing to change. */
  hasAttempted = false;
  private task: DrillTask;
  /** The lines that wrote something. */
  private readonly steps: AnswerStep[] = [];
  /** The number of steps before the cluster was last restored. */
  private restoredAt = 0;

  constructor({ lab, before, start }: DrillTask) {
    this.task = { lab, before, start: copyClusterState(start) };
  }

  /** Call after each command line. Returns whether it was wrong. */
  add(line: string, effects: CommandEffects, state: ClusterState, { passed, results }: LabScore): boolean {
    const { task, slips } = this;
    const earlier = this.steps.slice(this.restoredAt);
    const before = earlier.at(-1)?.after ?? task.start;
    const files = listWrittenFiles(effects, before, state);
    const isWritten = hasWritten({ effects, files, before, after: state });
    this.hasAttempted = isWritten || hasRunChangingCommand(effects);
    if (!isWritten) return false;

    const failed = results.flatMap(({ id, findings }) => (findings.length > 0 ? id : []));
    // Nothing follows the line that solves the drill, so its state needs no copy.
    const step = { line, effects, files, before, after: passed ? state : copyClusterState(state), failed };
    const mayBeSurplus = listAcceptedWrites(effects).length > 1;
    const mistake = passed ? mayBeSurplus && findSurplusChange(task, step) : findMistake(task, step, earlier.at(-1));
    const looksBack = !mistake && slips.length === 0;
    const replaced = looksBack && findReplacedAnswer(task, step, earlier);
    const retracted = looksBack && !replaced && !passed && findRetractedLine(task, step, earlier);
    const slip = mistake ? { line, mistake: withoutGeneratedValues(task, mistake) } : replaced || retracted;
    this.hasRetracted = Boolean(retracted);
    this.steps.push(step);
    if (slip && !slips.some((known) => known.line === slip.line)) slips.push(slip);
    return Boolean(slip);
  }

  /** Whether the last line, which was wrong, has left the drill impossible to solve. */
  isUnsolvable(): boolean {
    const step = this.steps.at(-1);
    return step !== undefined && isUnsolvable(this.task, step);
  }

  /** Call when the cluster has returned to the start of the drill. */
  restart({ lab, before, start }: DrillTask): void {
    this.task = { lab, before, start: copyClusterState(start) };
    this.restoredAt = this.steps.length;
  }

  /** Returns a line in the user's spelling that works in place of the first wrong one. */
  findRightLine(): string | undefined {
    const [slip] = this.slips;
    const step = this.steps.find(({ line }) => line === slip?.line);
    return slip && step && findRightLine(this.task, this.steps, step, slip.mistake);
  }
}
