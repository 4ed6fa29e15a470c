// The screen registry. Screens refer to each other only by these names.
import type { App, AppScreen, ScreenName } from '../context.ts';
import { liveScreen } from './components/screen.tsx';
import { drillScreen } from './drill/screen.tsx';
import { notepadScreen } from './exam/notepad.tsx';
import { examScreen } from './exam/screen.tsx';
import { examTaskScreen } from './exam/task.tsx';
import { homeScreen } from './home/screen.tsx';
import { labScreen } from './lab/screen.tsx';
import { customExamScreen } from './lists/customExam.tsx';
import { drillsScreen } from './lists/drills.tsx';
import { examsScreen } from './lists/exams.tsx';
import { labsScreen } from './lists/labs.tsx';
import { tutorialsScreen } from './lists/tutorials.tsx';
import { sandboxScreen } from './sandbox/screen.tsx';
import { tutorialScreen } from './steps/tutorial.tsx';

export const screens: Readonly<Record<ScreenName, (app: App) => AppScreen>> = {
  draw: customExamScreen,
  drill: drillScreen,
  drills: drillsScreen,
  exam: examScreen,
  exams: examsScreen,
  examTask: examTaskScreen,
  home: homeScreen,
  lab: labScreen,
  labs: labsScreen,
  notepad: notepadScreen,
  live: liveScreen,
  sandbox: sandboxScreen,
  tutorial: tutorialScreen,
  tutorials: tutorialsScreen,
};
