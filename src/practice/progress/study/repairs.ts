// Decides whether a task that lost points is repaired. A repair has no saved field.
import type { Instant } from '#lib/sim/index.ts';
import { symptoms } from '../../labs/incidents/symptoms.ts';
import type { Fault } from '../../labs/incidents/types.ts';
import { listFailedChecks } from '../../labs/score.ts';
import type { ExamRecord, LabAttempt, TaskRecord, UserProgress } from '../index.ts';
import type { StudySources } from './sources.ts';
import { hasSubject, listSubjects, type SubjectSource, toFaultSubject } from './subjects.ts';

/** A `StudyModel` has these too, but they are enough, and much cheaper. */
interface RepairSources {
  sources: Pick<StudySources, 'incidents'>;
  progress: UserProgress;
  /** For a result that has not saved its outline. */
  findOutline(id: string): SubjectSource | undefined;
}

interface LostResult {
  lab: SubjectSource;
  at: Instant;
  futureAt?: Instant;
  lostChecks?: readonly string[] | undefined;
}

/** A fault whose symptom was cured is not lost. If all were, the points went to a workaround, which can be that of any fault. */
export function listLostFaults({ sources }: RepairSources, { lab, lostChecks }: LostResult): Fault[] {
  const faults = sources.incidents().faults.filter(({ id }) => lab.faults?.includes(id));
  const uncured = faults.filter(({ symptom }) => lostChecks?.includes(symptoms[symptom].aspect));
  return uncured.length > 0 ? uncured : faults;
}

function listLostSubjects(sources: RepairSources, result: LostResult): string[] {
  const faults = result.lab.faults ? listLostFaults(sources, result) : [];
  return faults.length > 0 ? faults.map(({ id }) => toFaultSubject(id)) : listSubjects(result.lab);
}

const readSubjectSource = (sources: RepairSources, { lab: id, outline }: LabAttempt | TaskRecord): SubjectSource => ({
  id,
  ...(outline ?? sources.findOutline(id)),
});

/** Whether the user has since solved a task on each lost subject, also with its solution. */
export function isRepaired(
  sources: RepairSources,
  result: LostResult,
  subjects: readonly string[] = listLostSubjects(sources, result),
): boolean {
  const { attempts, exams } = sources.progress;
  const isLater = ({ at }: { at: Instant }): boolean => at > (result.futureAt ?? result.at);
  const solves = [...attempts.filter(isLater), ...exams.filter(isLater).flatMap(({ tasks }) => tasks)]
    .filter(({ points, withdrawn }) => points === 100 && !withdrawn)
    .map((solve) => readSubjectSource(sources, solve));

  return subjects.every((subject) => solves.some((task) => task.id === result.lab.id || hasSubject(task, subject)));
}

export const isExamTaskRepaired = (sources: RepairSources, { at }: ExamRecord, task: TaskRecord): boolean =>
  task.points < 100 &&
  isRepaired(sources, { lab: readSubjectSource(sources, task), at, lostChecks: listFailedChecks(task.results) });
