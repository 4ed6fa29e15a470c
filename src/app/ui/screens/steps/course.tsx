// The list of a course's scenarios.
import type { Course, CourseEntry } from '#practice/scenarios/course.ts';
import { directoryOfEntry, findNextEntry, readCourseScenario } from '../../../content/scenarios.ts';
import type { App, AppScreen } from '../../context.ts';
import { backAction } from '../../frame/actions.ts';
import { SelectableList, selectAction } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { fitRows } from '../../frame/rows.tsx';
import { alignLeftRight } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { startScenario } from './start.ts';

const descriptionRows = 3;

export function courseScreen(app: App, course: Course): AppScreen {
  const { theme, session } = app;
  const completed = session.completedScenarios();
  const open = session.current();
  const isCompleted = (entry: CourseEntry): boolean => completed.includes(directoryOfEntry(course, entry));
  const isOpen = (entry: CourseEntry): boolean =>
    open?.solved === false && open.lab.source?.directory === directoryOfEntry(course, entry);
  const statusOf = (entry: CourseEntry): string => {
    if (entry.error !== undefined) return theme.failure(app.translate('steps.course.invalid'));
    if (isOpen(entry)) return theme.warning(app.translate('steps.course.open'));
    return isCompleted(entry) ? theme.success(app.translate('steps.course.completed')) : '';
  };
  const digits = String(course.entries.length).length;
  const rows = (width: number) =>
    course.entries.map((item, i) => ({
      text: alignLeftRight(`${String(i + 1).padStart(digits)}  ${item.title}`, ` ${statusOf(item)}`, width),
      item,
    }));
  const list = new SelectableList(rows(panelWidth(app.size.columns) - 2), rows);
  const suggested = course.entries.find(isOpen) ?? findNextEntry(course, completed);
  list.choose((entry) => entry === suggested);
  const openEntry = (entry: CourseEntry | undefined): void => {
    if (entry && open && isOpen(entry)) app.work('lab', open.lab.id);
    else if (entry) startScenario(app, readCourseScenario(course, entry));
  };
  const describe = ({ error, description }: CourseEntry): string[] =>
    wrapSpans([{ text: error ?? description }], panelWidth(app.size.columns));
  const count = course.entries.filter(isCompleted).length;
  return {
    actions: () => [
      { name: 'open', keys: ['enter'], priority: 9, run: () => app.busy('', () => openEntry(list.current)) },
      selectAction,
      backAction(() => app.navigate('home'), 'home'),
    ],
    view: () => (
      <Panel
        app={app}
        title={`cka-lab: ${course.title}`}
        note={app.translate('steps.course.note', { count, total: course.entries.length })}
        head={['']}
        list={list}
        footer={['', ...fitRows(list.current ? describe(list.current) : [], descriptionRows)]}
      />
    ),
    press: (key) => list.press(key),
  };
}
