// Tests the line that says what a day has achieved apart from its gains.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { renderDayFacts } from '#app/ui/text/dayFacts.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { fixedCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';

const labs = fixedCatalog.labs.map(({ id }) => id);
const readLine = ({ progress }: Student, width = 120): string[] =>
  renderDayFacts(progress.snapshot().listDayFacts(), {
    width,
    theme: createTheme(0),
    translations: loadTranslations('en'),
  });

it('names a slip that has left the list, and only a sprint that beats the record', () => {
  const student = new Student();
  for (const lab of labs.slice(0, 2)) student.attempt(lab, { slips: [{ kind: 'namespace', points: 10 }] });
  student.sleep();
  for (const lab of labs.slice(2, 12)) student.attempt(lab);
  student.drill('sprint');
  expect(readLine(student)).toEqual(['  "Wrong namespace" is no longer a slip. New sprint record: 125.']);

  expect(readLine(student, 48)).toEqual(['  "Wrong namespace" is no longer a slip.']);

  student.sleep();
  student.drill('sprint');
  expect(readLine(student)).toEqual([]);
});
