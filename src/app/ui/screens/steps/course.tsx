// The list of a course's scenarios.
import type { Course, CourseEntry } from '#practice/labs/scenarios/course.ts';
import { directoryOfEntry, findNextEntry, readCourseScenario } from '../../../content/scenarios.ts';
import type { App, AppScreen } from '../../context.ts';
import { homeAction } from '../../frame/actions.ts';
import { ListScreen } from '../../frame/listScreen.tsx';
import { startScenario } from './start.ts';

export function courseScreen(app: App, course: Course): AppScreen {
  const { theme, session } = app;
  const completed = session.completedScenarios();
  const open = session.current();
  const { entries } = course;
  const isCompleted = (entry: CourseEntry): boolean => completed.includes(directoryOfEntry(course, entry));
  const isOpen = (entry: CourseEntry): boolean =>
    open?.solved === false && open.lab.source?.directory === directoryOfEntry(course, entry);
  const statusOf = (entry: CourseEntry): string => {
    if (entry.error !== undefined) return theme.failure(app.translate('steps.course.invalid'));
    if (isOpen(entry)) return theme.warning(app.translate('steps.course.open'));
    return isCompleted(entry) ? theme.success(app.translate('steps.course.completed')) : '';
  };
  const openEntry = (entry: CourseEntry): void =>
    open && isOpen(entry) ? app.work('lab', open.lab.id) : startScenario(app, readCourseScenario(course, entry));
  const view = () => (
    <ListScreen
      title={`cka-lab: ${course.title}`}
      note={app.translate('steps.course.note', { count: entries.filter(isCompleted).length, total: entries.length })}
      columns={['right', 'fill', 'right']}
      rows={entries.map((item, index) => ({ cells: [String(index + 1), item.title, statusOf(item)], item }))}
      initial={entries.find(isOpen) ?? findNextEntry(course, completed)}
      onOpen={(entry) => app.busy(app.translate('app.opening'), () => openEntry(entry))}
      actions={() => [homeAction(app)]}
      describe={({ error, description }) => error ?? description ?? ''}
    />
  );
  return { view };
}
