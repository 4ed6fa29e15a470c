// A tutorial is a lab with steps that complete without being checked by hand. Most tutorials run in the user's sandbox.

import type { CheckSpec } from '../checks/kind.ts';
import { isObjectCheck } from '../checks/object.ts';
import { lookUpTarget } from '../checks/target.ts';
import { gradeLab } from '../grade.ts';
import type { Lab } from '../lab.ts';
import type { LabCluster } from '../labCluster.ts';
import { matchesLabPattern } from '../patterns.ts';
import type { LabStep } from './types.ts';

/** The right choice has `output`, and each of the others has `feedback`. */
export interface Prediction {
  question: string;
  verify?: string;
  choices: readonly { text: string; output?: string; feedback?: string }[];
}

/** `tutorialStepFields` in schema.ts describes the fields. */
export interface TutorialStep extends LabStep {
  id: string;
  title: string;
  explanation: string;
  scrollUp?: boolean;
  diagram?: string;
  live?: 'architecture' | 'components' | 'connection' | 'scores' | 'logs';
  prediction?: Prediction;
  challenge?: boolean;
  host?: string;
  output?: readonly string[];
  remove?: string;
  repairs?: boolean;
  eventually?: readonly string[];
  instead?: Readonly<Record<string, string>>;
  skip?: number;
  edit?: string;
  replay?: string;
  replayUntil?: string;
}

/** `tutorialFields` in schema.ts describes the fields. */
export interface Tutorial extends Lab {
  kind: 'tutorial';
  order: number;
  summary: string;
  skills: readonly string[];
  terms?: readonly string[];
  drills: readonly string[];
  lab: string;
  test: readonly string[];
  testChoices?: readonly string[];
  /** Set if lab.yaml names a `profile`. The tutorial then runs on a temporary cluster instead of the sandbox. */
  hasOwnCluster?: true;
  movedSteps?: Readonly<Record<string, string>>;
  cleanup?: readonly string[];
  reset?: readonly string[];
  expectations?: Readonly<Record<string, string>>;
  steps: readonly [TutorialStep, ...TutorialStep[]];
}

export const isTutorial = (lab: Pick<Lab, 'kind'>): lab is Tutorial => lab.kind === 'tutorial';

export const tutorialStepAt = ({ steps }: Tutorial, page: number): TutorialStep => steps[page - 1] ?? steps[0];

/** The user types a tutorial's scripts line by line. */
export const commandsOf = (script = ''): string[] => script.split('\n').filter(Boolean);

/** The reason why a step is not complete yet. */
export interface UnmetCondition {
  /** The first unmet `expect` name. */
  expectation: string;
  /** A delete command that must be run first. */
  remove?: string;
  /** The command to run instead of the step's solution. */
  instead?: string;
  /** The condition becomes true over time, so no command is needed. */
  isPending: boolean;
}

/** Returns the `expect` names of a check. A check without conditions uses its title. */
export const listExpectations = (check: CheckSpec & { conditions?: readonly { expect: string }[] }): string[] =>
  check.conditions?.map(({ expect }) => expect) ?? [check.title];

/** Returns undefined if all checks pass. They are read-only, so they run on the user's cluster and not on a copy. */
export function findUnmetCondition(
  tutorial: Tutorial,
  { checks, eventually = [], instead = {}, remove }: TutorialStep,
  world: LabCluster,
  readUserFile: (path: string) => string | undefined,
): UnmetCondition | undefined {
  const { results } = gradeLab({ ...tutorial, checks }, world, { objects: {}, files: {} }, readUserFile);
  const failed = results.findIndex(({ passed }) => !passed);
  const check = checks[failed];
  if (!check) return undefined;

  const names = listExpectations(check);
  // If the object does not exist, no finding names a condition.
  const unmet = names.find((name) => results[failed]?.findings.some(({ expected }) => expected === name));
  const expectation = unmet ?? names[0] ?? check.title;
  const differs = remove && failed === 0 && isObjectCheck(check) && lookUpTarget(world.client, check) !== null;
  return {
    expectation,
    ...(differs ? { remove } : {}),
    ...(instead[expectation] ? { instead: instead[expectation] } : {}),
    isPending: eventually.includes(expectation),
  };
}

/** `text` is the output of one command line, without styles. */
export const matchesStepOutput = ({ output = [] }: TutorialStep, text: string): boolean =>
  output.every((pattern) => matchesLabPattern(pattern, text, 'm'));
