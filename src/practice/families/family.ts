// The types of a task family. Each of its goals draws a specification, and derives the whole task from that one value.
import type { DocsLink, ExamDomain, Lab } from '../labs/lab.ts';
import type { SymptomHelp } from '../labs/pages/references.ts';
import type { TaskCheck } from './checks.ts';
import type { TaskDraw } from './draw.ts';
import type { Manifest } from './manifests.ts';
import type { SkillId } from './skills.ts';
import type { GradedStep, OptionalItems, TaskText } from './text.ts';

/** 1 is a warm-up, 2 is exam level, and 3 is a challenge. */
export type TaskLevel = Lab['difficulty'];

export const taskLevels: readonly TaskLevel[] = [1, 2, 3];

export interface TaskOutline {
  title: string;
  /** The first is the main skill, which determines the task's domain and competency. */
  skills: readonly [SkillId, ...OptionalItems<SkillId>];
  /** A skill that the task belongs to in the curriculum but does not prove. It then determines domain and competency. */
  topic?: SkillId;
  /** The target time for a prepared candidate. */
  minutes: number;
  /** The choices that change the required commands or fields, in any order. Never names, values or the level. */
  shape: OptionalItems<string>;
  /** Further choices of the shape, which the user must find. A retest varies them, and repeats the others. */
  causes?: OptionalItems<string>;
  /** The values of the answer that are not names, such as a chart and its version. A retest changes at least one. */
  answer?: string;
}

/** Another correct solution, or a typical mistake. */
export interface TaskScript {
  /** Unique within its list, such as `separate-peers`. */
  name: string;
  /** One sentence for learners on what the script does, such as "Omits the ports, which allows every port." */
  comment: string;
  run: string;
  /** The label of a mistake, as in `ScriptLabels`. */
  breaks?: OptionalItems<string>;
  /** The mistake is used only if the task has several items, and no other mistake breaks the same ones. */
  isSpare?: true;
}

/**
 * What each mistake crosses, by its name, or `*` for the others. An item is named by the ID of one of its checks, which
 * may end in `*`. `constraints` stands for the constraints, and `all` for every item that can fail without waiting.
 * A mistake without a label breaks the first step.
 */
export type ScriptLabels = Readonly<Record<string, OptionalItems<string>>>;

/** The least that some checks earn together. A final `*` in an ID matches any ending. */
export interface MinimumPoints {
  checks: readonly string[];
  points: number;
}

interface TaskSymptom extends SymptomHelp {
  /** The IDs of the checks of its items. A final `*` matches any ending. */
  checks?: readonly string[];
}

type OptionalLabFields = 'profile' | 'namespace' | 'host' | 'hosts' | 'login' | 'hostFiles' | 'pages' | 'exemptions';

/** The fields mean the same as in lab.yaml. Any text can use the placeholders for versions, such as `__K8S_MINOR__`. */
export interface TaskContent
  extends Partial<Pick<Lab, OptionalLabFields | 'hidesFault' | 'mayDisable' | 'files' | 'given'>> {
  task: TaskText;
  docs: OptionalItems<DocsLink>;
  /** A hint that names checks with `gradedBy` is skipped once their items pass. */
  hints: OptionalItems<string | GradedStep>;
  /** If the task hides a fault. A symptom without `checks` belongs to the items that no other one names. */
  symptoms?: OptionalItems<TaskSymptom>;
  /** Objects that are applied before `prepare` runs. */
  setup?: OptionalItems<Manifest>;
  prepare?: OptionalItems<string>;
  checks: OptionalItems<TaskCheck>;
  /** What the purpose of the task is worth. It replaces the rule that no item passes the task by itself. */
  minPoints?: OptionalItems<MinimumPoints> | undefined;
  solution: string;
  also?: OptionalItems<TaskScript>;
  wrong: OptionalItems<TaskScript>;
  breaks?: ScriptLabels;
  /** Paragraphs of Markdown about this task. */
  explanation: OptionalItems<string>;
}

interface GoalDefinition<Spec> {
  id: string;
  /** Defaults to all levels. */
  levels?: readonly TaskLevel[];
  /** Makes every random choice. It must be cheap, because searches for a new shape call it hundreds of times. */
  draw(draw: TaskDraw, level: TaskLevel): Spec;
  outline(spec: Spec): TaskOutline;
  build(spec: Spec): TaskContent;
}

export interface TaskGoal {
  id: string;
  levels: readonly TaskLevel[];
  drawTask(draw: TaskDraw, level: TaskLevel): { outline: TaskOutline; build(): TaskContent };
}

/** Hides the type of the specification, so that the goals of a family can have different ones. */
export function defineGoal<Spec>({ id, levels = taskLevels, draw, outline, build }: GoalDefinition<Spec>): TaskGoal {
  return {
    id,
    levels,
    drawTask(taskDraw, level) {
      const spec = draw(taskDraw, level);
      return { outline: outline(spec), build: () => build(spec) };
    },
  };
}

export interface TaskFamily {
  /** Starts with `gen-`. */
  id: string;
  title: string;
  /** The domain of most of its tasks. */
  domain: ExamDomain;
  /** Every skill that one of its tasks can test. */
  skills: readonly SkillId[];
  /** For tasks with several skills: the IDs of the checks that test each. A final `*` matches any ending. */
  checksOfSkills?: Readonly<Partial<Record<SkillId, readonly string[]>>>;
  goals: readonly TaskGoal[];
}
