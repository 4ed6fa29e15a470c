// Composes a task from subtasks, each of which has its own steps, checks, commands and typical mistakes.

import type { PassageId } from '../labs/pages/references.ts';
import type { TaskCheck } from './checks.ts';
import type { ScriptLabels, TaskContent, TaskScript } from './family.ts';
import { linkSteps, withLabels } from './items.ts';
import { script, spareScript, stepComment } from './scripts.ts';
import { type GradedStep, type OptionalItems, presentItems, type TaskText } from './text.ts';

/** Its `also` and `wrong` scripts replace only its own commands. */
export interface Subtask {
  /** Prefixes the names of its scripts. */
  id?: string;
  steps: TaskText['steps'];
  passage: PassageId;
  checks: OptionalItems<TaskCheck>;
  /** Titled steps that only investigate. The other scripts leave them out. */
  inspect?: string;
  /** Begins with a `stepComment`. */
  run: string;
  /** Replaces `run` in the solution, if a candidate's steps depend on earlier subtasks or include a failed attempt. */
  worked?: string;
  /** Commands for the last step of the solution, which shows the result. */
  verify?: string;
  also?: OptionalItems<TaskScript>;
  wrong: OptionalItems<TaskScript>;
  breaks?: ScriptLabels;
  /** The pages that this subtask needs. */
  docs?: TaskContent['docs'];
  /** One for all of its checks, or several that name theirs. */
  hint: string | readonly GradedStep[];
  /** One paragraph, or several. */
  explanation: string | string[];
}

type SharedContent = Omit<TaskText, 'steps' | 'passage'> &
  Omit<TaskContent, 'task' | 'docs' | 'hints' | 'checks' | 'solution' | 'also' | 'wrong' | 'explanation'> & {
    docs?: TaskContent['docs'];
    hints?: TaskContent['hints'];
    /** Titled steps that investigate before all subtasks. */
    inspect?: string;
    /** The beginning of the last step: its `stepComment`, and commands that precede those of the subtasks. */
    verify?: string;
    /** The protective checks. */
    checks?: OptionalItems<TaskCheck>;
    /** Complete scripts, for mistakes that concern the whole task. */
    mistakes?: OptionalItems<TaskScript>;
    /** Mistakes that follow the correct solution, and violate a constraint. */
    violations?: OptionalItems<TaskScript>;
  };

const verifyResult = stepComment(
  'Verify the result',
  'Compare each value with the task, and each answer file with its source.',
);

/** A subtask with one step can also be left out. */
function listMistakes({ steps, checks, wrong, breaks }: Subtask): TaskScript[] {
  const [first, ...others] = linkSteps(steps, checks);
  const check = first?.checks[0];
  return withLabels(
    [...wrong, others.length === 0 && check !== undefined && spareScript(check)],
    breaks,
    first?.checks,
  );
}

const listSteps = ({ steps, checks, passage }: Subtask): GradedStep[] =>
  linkSteps(steps, checks).map((step) => ({ ...step, passage: step.passage ?? passage }));

export const linkToChecks = (text: string, checks: OptionalItems<TaskCheck>): GradedStep => ({
  text,
  checks: presentItems(checks).map(({ id }) => id),
});

/** Equal hints become one, which is about the checks of each. */
function listHints(subtasks: readonly Subtask[]): GradedStep[] {
  const hints = subtasks.flatMap(({ hint, checks }) => (typeof hint === 'string' ? linkToChecks(hint, checks) : hint));
  return [...Map.groupBy(hints, ({ text }) => text)].map(([text, equal]) => ({
    text,
    checks: equal.flatMap(({ checks }) => checks),
  }));
}

/** The shared hints and links precede those of the subtasks. */
export function composeTask(items: OptionalItems<Subtask>, shared: SharedContent): TaskContent {
  const { context = [], lead, note, constraints = [], checks = [], mistakes = [], violations, ...rest } = shared;
  const { inspect, verify = verifyResult, ...fields } = rest;
  const subtasks = presentItems(items);
  const changes = script(...subtasks.map(({ run }) => run));
  const substitute = (list: 'also' | 'wrong'): TaskScript[] =>
    subtasks.flatMap((own) =>
      (list === 'wrong' ? listMistakes(own) : presentItems(own.also)).map(({ name, run, ...described }) => ({
        ...described,
        name: own.id ? `${own.id}-${name}` : name,

        run: script(...subtasks.map((subtask) => (subtask === own ? run : subtask.run))),
      })),
    );

  return {
    ...fields,
    task: {
      context,
      ...(lead && { lead }),
      steps: subtasks.flatMap(listSteps),
      note,
      constraints,
    },
    docs: [...(shared.docs ?? []), ...subtasks.flatMap(({ docs = [] }) => docs)],
    hints: [...(shared.hints ?? []), ...listHints(subtasks)],
    checks: [...subtasks.flatMap((subtask) => subtask.checks), ...checks],
    solution: script(
      inspect,
      ...subtasks.flatMap((subtask) => [subtask.inspect, subtask.worked ?? subtask.run]),
      verify,
      ...new Set(subtasks.map((subtask) => subtask.verify)),
    ),
    also: substitute('also'),
    wrong: [
      ...substitute('wrong'),
      ...mistakes,
      ...presentItems(violations).map((violation) => ({
        breaks: ['constraints'],
        ...violation,
        run: script(changes, violation.run),
      })),
    ],
    explanation: [...new Set(subtasks.flatMap(({ explanation }) => explanation))],
  };
}
