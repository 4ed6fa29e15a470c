// The Course panel of Home, which replaces the bars of the skills while a beginner has tutorials left.
import type { TutorialStanding } from '#practice/progress/study/index.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { renderCourse } from '../../text/course.ts';

interface CoursePanelProps {
  course: readonly TutorialStanding[];
  today: number;
  /** Without `gap`, the number of blank rows below the title line. */
  height: number;
  gap: number;
}

export function CoursePanel({ course, today, height, gap }: CoursePanelProps) {
  const { heading, lines } = renderCourse(course, { today, height: height - panelRows }, useTextStyle());
  return (
    <Panel title={heading} gaps={[1, gap]}>
      <Lines lines={lines} />
    </Panel>
  );
}
