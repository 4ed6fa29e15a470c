// The ID of a generated task, such as `gen-rbac-2-4711`: its family, level and seed, like the ID of an incident.
import { listTaskFamilies } from './families.ts';
import { type TaskLevel, taskLevels } from './family.ts';

export interface GeneratedOptions {
  family: string;
  level: TaskLevel;
  seed: number;
}

export const formatGeneratedId = ({ family, level, seed }: GeneratedOptions): string => `${family}-${level}-${seed}`;

/** Returns undefined unless the ID is that of a task of a registered family. */
export function parseGeneratedId(id: string): GeneratedOptions | undefined {
  const [, name, digit, seed] = /^(gen-[a-z-]+)-(\d)-(0|[1-9]\d{0,8})$/.exec(id) ?? [];
  if (name === undefined) return undefined;
  const family = listTaskFamilies().find((candidate) => candidate.id === name);
  const level = taskLevels.find((candidate) => String(candidate) === digit);
  return family && level && { family: family.id, level, seed: Number(seed) };
}
