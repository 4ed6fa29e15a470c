// The easy labs that a user has no use for after a strong exam.
import type { StudyModel } from './model.ts';
import { isProven } from './skillStates.ts';
import type { TaskOutline } from './sources.ts';
import { hasSubject } from './subjects.ts';

/** An exam is strong above this score. */
const strongScore = 90;

/** Whether it is an easy lab on a skill that a strong exam has proven, and that still is. A lost task is always repaired. */
export function isOutgrown(model: StudyModel, lab: TaskOutline): boolean {
  if (lab.difficulty > 1 || lab.faults) return false;

  const ends = model.pastExams.filter(({ score }) => score > strongScore).map(({ at }) => at);
  if (ends.length === 0 || model.losses.open.some(({ subject }) => hasSubject(lab, subject))) return false;

  const wasSolvedInExam = (skill: string): boolean =>
    model.skills.get(skill)?.tasks.some(({ kind, solved, at }) => kind === 'exam' && solved && ends.includes(at)) ===
    true;
  return model.skillsOf(lab).some((skill) => wasSolvedInExam(skill) && isProven(model.progressOf(skill)));
}
