// What the generated tasks of save format 5 were. goals.json is frozen: it must not follow changes to the families.
import { getOwn } from '#lib/json.ts';
import { curriculum } from '../../families/curriculum.ts';
import { taskLevels } from '../../families/family.ts';
import type { SavedOutline } from '../../labs/outline.ts';
import table from './goals.json' with { type: 'json' };

/** Each key lists parts of a shape, and perhaps the level. The first entry whose parts a task has applies. */
type Choices<Value> = Readonly<Record<string, Value | undefined>>;

interface FrozenGoal {
  title: Choices<string>;
  skills: Choices<string>;
  minutes: Choices<number>;
}

/** Returns undefined unless the ID and the saved shape are those of a task of that format. */
export function outlineLegacyTask(id: string, shape: string): SavedOutline | undefined {
  const goals: Readonly<Record<string, FrozenGoal>> = table;
  const [family, goal = '', ...parts] = shape.split('/');
  const frozen = getOwn(goals, `${family}/${goal}`);
  const difficulty = taskLevels.find((level) => id.startsWith(`${family}-${level}-`));
  if (!frozen || !difficulty) return undefined;

  const own = new Set(['', `level:${difficulty}`, ...parts]);
  const choose = <Value>(choices: Choices<Value>): Value | undefined =>
    Object.entries(choices).find(([key]) => key.split('/').every((part) => own.has(part)))?.[1];
  const title = choose(frozen.title);
  const skills = choose(frozen.skills)?.split(' ');
  const minutes = choose(frozen.minutes);
  const [domain, competency] = curriculum.find(([, , ids]) => ids.some((skill) => skill === skills?.[0])) ?? [];
  if (!title || !skills || !minutes || !domain || !competency) return undefined;

  return { title, domain, competency, skills, difficulty, minutes, goal, shape };
}
