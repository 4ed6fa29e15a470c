// Starts the record of an attempt.
import type { ClusterState } from '#cluster/index.ts';
import type { AttemptHeader, AttemptSetup } from '../../review/record.ts';
import { labForTask } from '../exams/hosts.ts';
import type { SessionStore } from '../sessionStore.ts';

/**
 * Tags the cluster, so that every process that uses it records to the same attempt. Call in the transaction that writes
 * the working directory `place`, after that. Returns the attempt's ID, or undefined if it is not recorded.
 */
export function startRecording(
  store: SessionStore,
  state: ClusterState,
  setup: AttemptSetup,
  place: string,
  about: Pick<AttemptHeader, 'exam' | 'retryOf' | 'number'> = {},
): number | undefined {
  delete state.attempt;
  if (!store.attempts) return undefined;

  const { id: lab, title, incident, host } = labForTask(setup.template, setup);
  // A retry and a final check do not begin at the task's start.
  const start = about.retryOf || setup.template.answerFiles ? undefined : state;
  const id = store.attempts.create({ lab, title, startedAt: store.now(), ...about }, setup, place, start);
  if (id === undefined) return undefined;

  state.attempt = {
    id,
    place,
    ...(about.exam && { isExamTask: true }),
    ...(host !== undefined && { host }),
    ...(incident && { evidence: incident.faults.map(({ evidence }) => evidence.pattern) }),
  };

  return id;
}
