// Turns the ID of a generated task into an ordinary lab, and finds tasks that are new to the user.
import { createSafeguardsCheck } from '../labs/checks/safeguards/spec.ts';
import { withoutComments } from '../labs/difference.ts';
import { maxIncidentSeed } from '../labs/incidents/id.ts';
import type { Lab, LabOutline } from '../labs/lab.ts';
import { TaskDraw } from './draw.ts';
import { listTaskFamilies } from './families.ts';
import { type TaskContent, type TaskLevel, taskLevels } from './family.ts';
import { findGoal } from './goalSeeds.ts';
import { formatGeneratedId, type GeneratedOptions } from './id.ts';
import { linkMistakes, linkTaskHints, linkTaskPassages, withItems, withSkills } from './items.ts';
import { toYaml } from './manifests.ts';
import { assignPoints } from './points.ts';
import { script } from './scripts.ts';
import { locateSkill } from './skills.ts';
import { formatTaskText, presentItems } from './text.ts';

interface GeneratedOutline extends LabOutline {
  goal: string;
  topic?: string;
  /** The same for two tasks that need the same commands and fields, and unique across families. */
  shape: string;
  causes?: readonly string[];
  answer?: string;
}

const setupFile = 'task-setup.yaml';

function drawTask(options: GeneratedOptions): { outline: GeneratedOutline; build(): TaskContent } {
  const { family, level } = options;
  const id = formatGeneratedId(options);
  const goal = findGoal(options);
  const { outline, build } = goal.drawTask(new TaskDraw(id), level);
  const { title, skills, topic, minutes, shape, answer } = outline;
  const causes = presentItems(outline.causes ?? []);
  return {
    outline: {
      id,
      title,
      ...locateSkill(topic ?? skills[0]),
      ...(topic && { topic }),
      skills: [...new Set(presentItems(skills))],
      difficulty: level,
      minutes,
      goal: goal.id,
      shape: [family, goal.id, ...[...presentItems(shape), ...causes].sort()].join('/'),
      ...(causes.length > 0 && { causes }),
      ...(answer && { answer }),
    },
    build,
  };
}

/** Much faster than `generateTask`, because it draws only the specification. */
export const outlineGeneratedTask = (options: GeneratedOptions): GeneratedOutline => drawTask(options).outline;

const toScriptFiles = (scripts: TaskContent['also']): Record<string, string> =>
  Object.fromEntries(
    presentItems(scripts).map(({ name, comment, run }) => [`${name}.sh`, script(`# ${comment}`, withoutComments(run))]),
  );

/** The same options always give the same lab, which still has the placeholders for version numbers. */
export function generateTask(options: GeneratedOptions): Lab {
  const { outline, build } = drawTask(options);
  const { goal: _goal, shape: _shape, topic: _topic, causes: _causes, answer: _answer, ...labOutline } = outline;
  const built = build();
  const { setup, namespace, breaks: _breaks, symptoms: _symptoms, minPoints, ...content } = built;
  const task = formatTaskText(content.task);
  const manifests = presentItems(setup);
  const { checksOfSkills } = listTaskFamilies().find(({ id }) => id === options.family) ?? {};
  const linked = withItems(presentItems(content.checks), content.task.steps);
  const checks = assignPoints(
    withSkills(linked, outline.skills ?? [], checksOfSkills),
    minPoints && presentItems(minPoints),
  );
  const mistakes = linkMistakes(built, linked);
  return {
    ...labOutline,
    profile: 'standard',
    kubernetes: 'current',
    given: [],
    ...content,
    task,
    // The header shows this namespace, which would mislead in a task that is about another one or the whole cluster.
    ...(namespace !== undefined && task.includes(namespace) && { namespace }),
    docs: [...new Map(presentItems(content.docs).map((link) => [`${link.url}#${link.section}`, link])).values()],
    ...linkTaskHints(content.hints, checks),
    ...linkTaskPassages(built, checks),
    files: { ...content.files, ...(manifests.length > 0 && { [setupFile]: toYaml(...manifests) }) },
    prepare: presentItems([manifests.length > 0 && `kubectl apply -f ${setupFile}`, ...(content.prepare ?? [])]),
    checks: [...checks, createSafeguardsCheck(content.mayDisable)],
    solution: script(content.solution),
    also: toScriptFiles(content.also),
    wrong: toScriptFiles(mistakes),
    breaks: Object.fromEntries(mistakes.map(({ name, items }) => [`${name}.sh`, items])),
    explanation: `${presentItems(content.explanation).join('\n\n')}\n`,
  };
}

interface TaskSearch {
  family?: string | undefined;
  skill?: string | undefined;
  level: TaskLevel;
  seed: number;
  /** One entry for each task that the user has met. */
  seenShapes: readonly string[];
}

/** The number of consecutive seeds that a search tries at each level. */
const searchLength = 300;

/**
 * Finds a task of a family, or one that tests a skill. It prefers the goal that was met least, then a new shape, and
 * then a task whose main skill it is. It changes the level only if no task of that level tests the skill.
 */
export function pickGeneratedTask({
  family,
  skill,
  level,
  seed,
  seenShapes,
}: TaskSearch): GeneratedOptions | undefined {
  const families = listTaskFamilies().filter(
    ({ id, skills }) => id === (family ?? id) && skills.some((own) => own === (skill ?? own)),
  );
  if (families.length === 0) return undefined;
  const seen = new Set(seenShapes);
  for (const nearLevel of taskLevels.toSorted((a, b) => Math.abs(a - level) - Math.abs(b - level))) {
    let best: { options: GeneratedOptions; penalty: number } | undefined;
    for (let i = 0; i < searchLength && best?.penalty !== 0; i++) {
      const nextSeed = (seed + i) % (maxIncidentSeed + 1);
      const { id } = new TaskDraw(`family/${nextSeed}`).pick(families);
      const options = { family: id, level: nearLevel, seed: nextSeed };
      const { skills = [], goal, shape } = outlineGeneratedTask(options);
      const position = skill === undefined ? 0 : skills.indexOf(skill);
      const timesMet = seenShapes.filter((each) => `${each}/`.startsWith(`${id}/${goal}/`)).length;
      const penalty = timesMet * 4 + (seen.has(shape) ? 2 : 0) + Math.min(position, 1);
      if (position >= 0 && penalty < (best?.penalty ?? Infinity)) best = { options, penalty };
    }
    if (best) return best.options;
  }
  return undefined;
}
