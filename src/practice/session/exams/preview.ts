// What to tell the user before an exam starts: how it differs from the request, and why it cannot count in full.
import { generatedExamId, hardExam, topicExamId } from '../../labs/index.ts';
import { StudyModel } from '../../progress/study/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { PlannedExam } from './plan.ts';
import { drawExamPlan, type ExamOptions } from './start.ts';

export interface ExamPreview extends Pick<PlannedExam, 'notes'> {
  /** `seen` means that most of its points are in tasks that the user has seen, and `practice` that it allows pausing. */
  caveat: 'topic' | 'hard' | 'seen' | 'practice' | undefined;
  /** Set for an exam on chosen topics. */
  set?: Pick<PlannedExam, 'title' | 'minutes'>;
}

function isMostlySeen(store: SessionStore, { tasks }: PlannedExam): boolean {
  const model = new StudyModel(store);
  const isSeen = ({ lab }: PlannedExam['tasks'][number]): boolean => {
    const outline = model.findOutline(lab);
    return outline ? !model.isUnseen(outline) : model.history.hasMet(lab);
  };
  return tasks.reduce((sum, task) => sum + (isSeen(task) ? task.weight : -task.weight), 0) >= 0;
}

export function previewExam(store: SessionStore, id: string, options: ExamOptions): ExamPreview {
  const usual = id === hardExam.id ? 'hard' : options.practice ? 'practice' : undefined;
  // Drawing these takes time, and without a seed their tasks are new.
  if ([generatedExamId, hardExam.id].includes(id) && options.seed === undefined) return { notes: [], caveat: usual };

  const { plan } = drawExamPlan(store, id, options);
  const { notes, title, minutes } = plan;
  if (plan.id === topicExamId) return { notes, caveat: 'topic', set: { title, minutes } };
  return { notes, caveat: isMostlySeen(store, plan) ? 'seen' : usual };
}
