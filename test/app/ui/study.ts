// Opens the app on the real skill model, for a simulated student.
import { loadTranslations } from '#app/content/translations.ts';
import { type SavedSlip, slipSentence } from '#practice/labs/slips.ts';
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

/** A student with a week left, who has lost points in the first exam and has three recurring slips. */
export function createCarelessStudent(): Student {
  const student = new Student({ weakDomain: 'services-networking' });
  student.progress.setGoal({ experience: 'exam-soon', examDate: '2026-03-09', minutes: 60 });
  student.takeExam('placement');
  const slips: SavedSlip[] = [
    {
      kind: 'namespace',
      command: 'k create cm oven --from-file=oven.properties',
      sentence: slipSentence('namespace', { subject: 'ConfigMap oven', found: 'default', expected: 'patisserie' }),
      points: 20,
    },
    { kind: 'unapplied', command: 'vim deploy.yaml', sentence: { key: 'diagnosis.removed', params: {} }, points: 10 },
    { kind: 'name', points: 0 },
  ];
  for (const skill of ['helm', 'volumes']) student.test(skill, { points: 70, slips });
  return student;
}
