// The types of an exam: weighted tasks, either defined in a file or drawn at random, and assigned to available labs.
import type { ExamDomain } from '../lab.ts';
import type { VersionedContent } from '../versionedContent.ts';

export const generatedExamId = 'generated';

/** The ID with which every exam on chosen topics is saved. */
export const topicExamId = 'topic';

/** It is harder than the real exam, so it counts only if it is passed. */
export const hardExam = { id: 'hard', title: 'Hard exam', tasks: 17 };

export interface PlannedTask {
  n: number;
  lab: string;
  weight: number;
  /** The target time. */
  minutes: number;
  domain: ExamDomain;
}

/** If it names a Kubernetes version, its labs with `kubernetes: current` run on that version. */
export interface ExamPlan extends VersionedContent {
  /** For example `mock-a`. */
  id: string;
  title: string;
  minutes: number;
  /** The passing score, out of 100. */
  pass: number;
  /** Whether the exam's labs are hidden until the user has finished it. */
  reserved?: boolean;
  tasks: readonly PlannedTask[];
}
