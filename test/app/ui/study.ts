// Opens the app on the real skill model, for a simulated student.
import { loadTranslations } from '#app/content/translations.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openTestApp, waitForStableFrame } from './window.tsx';

export async function openHome(student: Student, columns: number, rows: number, language = 'en') {
  const window = openTestApp(columns, rows, { session: student.session, translations: loadTranslations(language) });
  await waitForStableFrame();
  return window;
}

/** A student who is weak in networking, in the middle of the tenth day. */
export function createBusyStudent(): Student {
  const student = new Student({ weakDomain: 'services-networking' });
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-25' });
  student.study(9);
  student.drill('rbac');
  student.attempt('sn-ingress-repair', { points: 40 });
  return student;
}
