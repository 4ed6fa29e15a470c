// Tests whole frames of the lab list: searching, filtering, the preview, and the mouse.
import { describe, expect, it, vi } from 'vitest';
import { readExams, readLabs } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { widthOf } from '#app/ui/text/width.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { LabSummary } from '#practice/session/index.ts';
import { fixedCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys, openTestApp } from './window.tsx';

const task = `**Context**

The Pods in namespace \`__SPACE__\` accept traffic from every namespace.

**Task**

${Array.from({ length: 7 }, (_, index) => `${index + 1}. Allow traffic to port \`${8080 + index}\`.`).join('\n')}
`;

/** Opens the list with three labs: a solved one, a new one, and a tried one whose solution uses a short name. */
async function openLabList(columns: number, rows: number, language = 'en') {
  const window = openTestApp(columns, rows, { translations: loadTranslations(language) });
  const { session } = window.app;
  const [web, claim, role] = session.labs().map(({ lab }) => lab) as [Lab, Lab, Lab];
  const record = { attempts: 1, checks: 2, hints: 0, solutionSeen: false };
  const policy = { task, values: { space: ['harbor'] }, solution: 'kubectl edit netpol web', difficulty: 3 } as const;
  const labs: LabSummary[] = [
    { lab: role, state: 'solved', record: { ...record, best: 100, fastest: 83_000 } },
    { lab: { ...claim, difficulty: 2 }, state: 'new', record: undefined },
    { lab: { ...web, ...policy }, state: 'tried', record: { ...record, best: 40 } },
  ];
  session.labs = () => labs;
  window.app.navigate('labs');
  await window.type('');
  return window;
}

const click = (x: number, y: number): string => `\x1b[<0;${x + 1};${y + 1}M\x1b[<0;${x + 1};${y + 1}m`;

describe.each([
  [80, 24],
  [140, 45],
])('at %dx%d', (columns, rows) => {
  it('lists, searches and previews the labs', async () => {
    const { frame, type } = await openLabList(columns, rows);
    expect(frame()).toMatchSnapshot('all');
    await type('/networkpolicy');
    expect(frame()).toMatchSnapshot('one match');
    expect(frame().split('\n')).toHaveLength(rows);
    await type('x');
    expect(frame()).toMatchSnapshot('no match');
  });

  it('is translated, including the menu', async () => {
    const { frame, type } = await openLabList(columns, rows, 'ko');
    await type(keys.right, keys.menu);
    expect(frame()).toMatchSnapshot();
    expect(Math.max(...frame().split('\n').map(widthOf))).toBeLessThanOrEqual(columns);
  });
});

it('filters by difficulty and state with keys, the menu, the mouse, or words', { tags: ['nightly'] }, async () => {
  const { frame, type } = await openLabList(80, 24);
  const titlesAfter = async (...input: string[]): Promise<string[]> => {
    await type(...input);
    return frame().match(/(?<=^ [▌✓~ ] )A .*?(?= {2})/gm) ?? [];
  };
  expect(await titlesAfter(keys.right)).toEqual(['A role']);
  expect(await titlesAfter(keys.right)).toEqual(['A claim that is bound']);
  expect(await titlesAfter(click(62, 3))).toEqual(['A web server']);
  expect(await titlesAfter('\t')).toEqual([]);
  expect(await titlesAfter(keys.left)).toEqual(['A claim that is bound']);
  expect(await titlesAfter('\t')).toEqual([]);
  expect(frame()).toContain(' No lab matches these filters. Press Esc to clear them.');
  expect(await titlesAfter(keys.escape)).toEqual(['A role', 'A web server', 'A claim that is bound']);
  expect(await titlesAfter('/solved easy')).toEqual(['A role']);
});

it('keeps the end of a long query visible', async () => {
  const { app, frame, type } = await openLabList(80, 24);
  await type(`/${'x'.repeat(90)}end`);
  expect(frame().split('\n')[3]?.slice(0, app.cursor?.x)).toMatch(/^ Search: x+end$/);
});

it('selects a lab with one click and opens it with another', async () => {
  const { app, frame, type } = await openLabList(80, 24);
  const y = frame()
    .split('\n')
    .findIndex((row) => row.includes('A claim that is bound'));
  await type(click(10, y));
  expect(frame()).toMatch(/\n Task ─.*\n Create the Deployment `?claim/);
  expect(app.session.current()).toBeUndefined();
  await type(click(10, y));
  expect(app.session.current()?.lab.id).toBe('claim');
});

it('ranks the labs with the query in their title first', async () => {
  const { app, frame, type } = await openHome(
    new Student({}, { ...fixedCatalog, labs: readLabs(), exams: readExams() }),
    100,
    24,
  );
  app.navigate('labs');
  await type('/one client');
  expect(frame()).toMatch(/^ ▌ Allow ingress from one client /m);
});

it('starts a generated task at the chosen level', async () => {
  const student = new Student();
  const start = vi.spyOn(student.session, 'start');
  const { app, frame, type } = await openHome(student, 80, 24);
  app.navigate('labs');
  await type('/gen-network-policy', '\r', '\r', keys.down);
  expect(frame()).toMatchSnapshot();
  await type('\r');
  expect(start).toHaveBeenCalledWith(expect.stringMatching(/^gen-network-policy-3-\d+$/));
});

it('lists the levels of an incident, and returns to the search', async () => {
  const student = new Student();
  const start = vi.spyOn(student.session, 'start').mockImplementation(() => {
    throw new Error('Not started.');
  });
  const { app, frame, type } = await openHome(student, 80, 24);
  app.navigate('labs');
  await type('/broken cluster', '\x1b[F', '\r', '\r', keys.down);
  expect(frame()).toMatchSnapshot();
  await type('\r');
  expect(start).toHaveBeenCalledWith(expect.stringMatching(/^inc\w*-2-\d+$/));
  await type(keys.f6);
  expect(frame()).toContain(' Search: broken cluster ');
});
