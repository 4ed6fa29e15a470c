// Plans the exams that consist of generated tasks and incidents.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import { drawGeneratedExam, seenFamiliarity } from '../../families/exam.ts';
import type { ExamDesign } from '../../families/examDesigns.ts';
import { domains, type ExamPlan, examMinutes } from '../../labs/index.ts';
import { StudyModel } from '../../progress/study/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';

const leastMinutes = 10;

interface GeneratedExamChoice {
  minutes?: number | undefined;
  /** The exam then depends on the user's history, so its seed does not repeat it. */
  preferUnseen?: boolean | undefined;
}

export function planGeneratedExam(
  store: SessionStore,
  design: ExamDesign,
  seed: number,
  { minutes = examMinutes, preferUnseen }: GeneratedExamChoice,
): ExamPlan & { part?: true; notes: string[] } {
  if (minutes < leastMinutes || minutes > examMinutes)
    throw new SessionError(`A generated exam takes from ${leastMinutes} to ${examMinutes} minutes.`);
  const model = preferUnseen ? new StudyModel(store) : undefined;
  const rateFamiliarity = (id: string): number => {
    const outline = model?.findOutline(id);
    if (!model || !outline) return 0;
    return model.isUnseen(outline) ? model.history.countGoal(outline) : seenFamiliarity;
  };
  const plan = drawGeneratedExam(store.incidents(), { seed, minutes, rateFamiliarity }, design);
  const isShort = minutes < examMinutes;
  const missing = Object.entries(domains).flatMap(([id, title]) =>
    isShort || plan.tasks.some(({ domain }) => domain === id) ? [] : title,
  );
  return {
    ...plan,
    ...(preferUnseen && { title: design.title }),
    ...((isShort || missing.length > 0) && { part: true }),
    notes: missing.length > 0 ? [`There are no generated tasks for ${joinWithAnd(missing)}.`] : [],
  };
}
