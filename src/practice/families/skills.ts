// The skill IDs as a type, and their places in the curriculum.
import type { ExamDomain } from '../labs/lab.ts';
import { curriculum } from './curriculum.ts';

export type SkillId = (typeof curriculum)[number][2][number];

export function locateSkill(skill: SkillId): { domain: ExamDomain; competency: string } {
  const entry = curriculum.find(([, , skills]) => skills.some((id) => id === skill));
  if (!entry) throw new Error(`there is no skill ${skill}`);
  return { domain: entry[0], competency: entry[1] };
}
