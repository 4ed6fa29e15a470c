// The tutorial model: steps that the user performs on their own cluster, each recognized by its state or output.
import type { ObjectCheckSpec } from '../checks/object.ts';
import type { CheckSpec, Finding } from '../checks/kind.ts';
import { lookUpTarget } from '../checks/target.ts';
import { gradeLab } from '../grade.ts';
import type { Lab } from '../lab.ts';
import type { VersionedContent } from '../versionedContent.ts';
import { PreparationError, runSetupStep } from '../prepare.ts';
import type { LabCluster } from '../labCluster.ts';

/** The texts are in English. labs/tutorials/README.md describes the fields and how to translate them. */
export interface TutorialStep {
  id: string;
  title: string;
  instructions: string;
  explanation: string;
  /** If set, the step's commands are hidden until the user requests the answer. */
  hint?: string;
  /** Other correct answers, which the tests prove. */
  also?: readonly (readonly string[])[];
  /** The host on which the user types, or `any`. Defaults to the base host. */
  host?: string;
  /** Files that are written to the user's home directory before the step. */
  files?: Readonly<Record<string, string>>;
  /** Regular expressions that the output of one command must all match. */
  output?: readonly string[];
  /** Setup commands (kubectl and ssh) that run before the step. */
  prepare: readonly string[];
  /** The commands that the user types; empty for a step that only waits. */
  type: readonly string[];
  /**
   * The command that deletes the first check's object if it exists but does not match, since the step's commands would
   * then be rejected.
   */
  remove?: string;
  /** The step restores something that an earlier step disabled. Applies while its first check fails. */
  repairs?: boolean;
  /** The checks' `expect` names that become true over time, without user action. */
  comes?: readonly string[];
  /** Alternative commands by unmet `expect` name, for conditions that the step's own commands do not satisfy. */
  instead?: Readonly<Record<string, string>>;
  /** Seconds that the user can skip when only waiting remains. */
  skip?: number;
  checks: readonly CheckSpec[];
}

export interface Tutorial extends VersionedContent {
  id: string;
  order: number;
  title: string;
  summary: string;
  minutes: number;
  /** IDs from labs/skills.yaml. */
  skills: readonly string[];
  /** The IDs of the drills that practice the tutorial's commands. */
  drills: readonly string[];
  /** The ID of the easiest lab on the topic. */
  lab: string;
  /** Commands that delete the tutorial's objects when it is finished. */
  cleanup: readonly string[];
  /** The text of each `expect` name. */
  expectations: Readonly<Record<string, string>>;
  steps: readonly TutorialStep[];
}

/** The reason a step is not complete yet. */
export interface UnmetStepCondition {
  /** The first unmet `expect` name. */
  lacks: string;
  /** A delete command that must be run first. */
  remove?: string;
  /** The command to run instead of the step's commands. */
  instead?: string;
  /** The condition becomes true over time, so no command is needed. */
  waits: boolean;
}

/** Returns the `expect` names of a check. A check without conditions uses its title. */
export const listExpectations = (check: CheckSpec): string[] =>
  (check as Partial<ObjectCheckSpec>).conditions?.map(({ expect }) => expect) ?? [check.title];

/** Returns the first unmet `expect` name of a check, or its first `expect` name if there is no object to inspect. */
function findUnmetExpectation(check: CheckSpec, findings: readonly Finding[]): string {
  const names = listExpectations(check);
  return names.find((name) => findings.some(({ expected }) => expected === name)) ?? (names[0] as string);
}

/**
 * Returns undefined if the step is complete. Steps are graded like labs, but only with read-only checks, because they
 * run against the user's cluster and not a copy.
 */
export function findUnmetStepCondition(
  { id, checks, comes = [], instead = {}, remove }: TutorialStep,
  world: LabCluster,
  readUserFile: (path: string) => string | undefined,
): UnmetStepCondition | undefined {
  const lab: Pick<Lab, 'id' | 'checks' | 'files'> = { id, checks, files: {} };
  const { results } = gradeLab(lab as Lab, world, { objects: {}, files: {} }, readUserFile);
  const failed = results.findIndex(({ passed }) => !passed);
  if (failed < 0) return undefined;
  const check = checks[failed] as CheckSpec;
  const differs = remove !== undefined && failed === 0 && lookUpTarget(world.client, check as ObjectCheckSpec) !== null;
  const lacks = findUnmetExpectation(check, results[failed]?.findings ?? []);
  return {
    lacks,
    ...(differs ? { remove } : {}),
    ...(instead[lacks] ? { instead: instead[lacks] } : {}),
    waits: comes.includes(lacks),
  };
}

/** `text` is the output of one command line, without styles. */
export const matchesStepOutput = ({ output = [] }: TutorialStep, text: string): boolean =>
  output.every((pattern) => new RegExp(pattern, 'm').test(text));

export function prepareStep({ prepare, files = {} }: TutorialStep, world: LabCluster): void {
  for (const line of prepare) runSetupStep(line, world, files);
}

/** Returns whether every command succeeded. The user may have broken the cluster, which must not prevent finishing. */
export function cleanUpTutorial({ cleanup }: Tutorial, world: LabCluster): boolean {
  let isClean = true;
  for (const line of cleanup) {
    try {
      runSetupStep(line, world, {});
    } catch (error) {
      if (!(error instanceof PreparationError)) throw error;
      isClean = false;
    }
  }
  return isClean;
}
