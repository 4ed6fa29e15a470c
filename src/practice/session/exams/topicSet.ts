// Plans a set: an exam of new tasks on a topic that the user has chosen.

import type { CustomExamSize } from '../../labs/exams/custom.ts';
import type { ExamPlan } from '../../labs/exams/plan.ts';
import { toExamTasks } from '../../labs/exams/random.ts';
import { type Topic, targetTimeShare, timeLimitFor, topicExamId } from '../../labs/index.ts';
import { createEmptyProgress, listOfferedLabs } from '../../progress/index.ts';
import { listTopicTasks, StudyModel } from '../../progress/study/index.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { nameTopic } from '../topics.ts';

interface SetChoice extends CustomExamSize {
  /** The set then depends on the user's history, so its seed does not repeat it. */
  preferUnseen?: boolean;
}

const defaultSetSize = 5;

/** No task is shorter, so this limits the number of tasks that a time limit can hold. */
const minTaskMinutes = 3;

/** Takes the tasks in their order, and passes over those that no longer fit. */
function fillTime<Task extends { minutes: number }>(tasks: readonly Task[], minutes: number): Task[] {
  let left = minutes * targetTimeShare.aim;
  return tasks.filter((task) => {
    const fits = task.minutes <= left;
    if (fits) left -= task.minutes;
    return fits;
  });
}

export function planTopicSet(
  store: SessionStore,
  topic: Topic,
  seed: number,
  choice: SetChoice,
): ExamPlan & { part: true; notes: string[] } {
  const { minutes, tasks: requested = defaultSetSize, preferUnseen } = choice;
  if (requested === 0) throw new SessionError('An exam must have at least one task.');

  // A seed draws the same tasks for every user.
  const model = new StudyModel(preferUnseen ? store : { ...store, readProgress: createEmptyProgress });
  const labs = preferUnseen ? store.labs() : listOfferedLabs(store.labs(), store.exams(), { exams: [] });
  const count = minutes === undefined ? requested : Math.ceil(minutes / minTaskMinutes);
  const pool = listTopicTasks(model, topic, { seed: seed % 1_000_000, count, labs });
  const chosen = minutes === undefined ? pool.slice(0, count) : fillTime(pool, minutes);
  const name = nameTopic(topic);
  if (chosen.length === 0)
    throw new SessionError(
      pool.length > 0 ? `No task on ${name} fits in this time limit.` : `There are no tasks on ${name}.`,
    );

  const isWhole = chosen.length === pool.length;
  const needed = timeLimitFor(chosen);
  const isShort = minutes === undefined ? chosen.length < requested : isWhole && needed < minutes;
  const repeated = chosen.filter((task) => !model.isUnseen(task)).length;
  return {
    id: topicExamId,
    title: `New tasks: ${name}${preferUnseen ? '' : ` (seed ${seed})`}`,
    pass: 66,
    minutes: minutes === undefined || isShort ? needed : minutes,
    tasks: toExamTasks(
      chosen,
      chosen.map((task) => task.minutes),
    ),
    part: true,
    notes: [
      ...(isShort ? [`This topic has too few different tasks, so the set has only ${chosen.length}.`] : []),
      ...(repeated > 0 ? [`You have seen ${repeated} of these tasks before, apart from their names and values.`] : []),
    ],
  };
}
