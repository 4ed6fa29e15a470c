// What a task is about, apart from its names and values. Losses are remembered, and practice is recognized, by subject.
import type { TaskOutline } from './sources.ts';

export type SubjectSource = Pick<TaskOutline, 'id' | 'faults' | 'shape'>;

export const toFaultSubject = (fault: string): string => `fault ${fault}`;

/** The subject that a tutorial names: a written lab, FAMILY/GOAL or incident/FAULT. */
export const parseSubject = (name: string): string => name.replace(/^incident\//, toFaultSubject(''));

/** The choices of a shape follow its family and its goal. */
export const listChoices = (shape = ''): string[] => shape.split('/').slice(2);

/** The family and the goal, with which a shape starts. */
export const goalOfShape = (shape: string): string => shape.split('/', 2).join('/');

/** The faults of an incident, the goal of a generated task, or else the written lab itself. */
export function listSubjects({ id, faults, shape }: SubjectSource): string[] {
  if (faults) return faults.map(toFaultSubject);
  return [shape === undefined ? id : goalOfShape(shape)];
}

export const hasSubject = (task: SubjectSource, subject: string): boolean => listSubjects(task).includes(subject);

export const sharesSubject = (a: TaskOutline, b: TaskOutline): boolean =>
  listSubjects(a).some((subject) => hasSubject(b, subject));
