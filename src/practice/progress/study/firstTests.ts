// The tests of untested skills, which find those that need a lab when there is no time for the core path.
import { domainWeights, type ExamDomain } from '../../labs/index.ts';
import { maxBy } from './labPicker.ts';
import type { StudyModel } from './model.ts';
import type { TaskOutline } from './sources.ts';
import { findTest, rankSkillsForTest } from './tests.ts';

/**
 * Yields a new task for each untested skill. Each domain gets tests in proportion to its weight, as in the Sainte-Laguë
 * method. `listPlanned` returns the tasks that are on the list so far, whose skills are skipped.
 */
export function* listFirstTests(model: StudyModel, listPlanned: () => TaskOutline[]): Generator<TaskOutline, void> {
  const untested = new Set(rankSkillsForTest(model).filter(({ id }) => !model.progressOf(id).lastTest));
  for (;;) {
    const planned = listPlanned();
    const covered = new Set(planned.flatMap((task) => model.skillsOf(task)));
    const tasks = [...model.estimate.results.map(({ lab }) => lab), ...planned];
    const claimOf = (domain: ExamDomain): number =>
      domainWeights[domain] / (tasks.filter((task) => task.domain === domain).length + 0.5);
    const skill = maxBy(
      [...untested].filter(({ id }) => !covered.has(id)),
      ({ domain }) => claimOf(domain),
    );
    if (!skill) return;
    untested.delete(skill);
    const task = findTest(model, { skill: skill.id, accepts: ({ skills = [] }) => !covered.has(skills[0] ?? '') });
    if (task && !model.history.isRecent(task, model.dayStart)) yield task;
  }
}
