// Tests the tasks that a topic gets in a set, a test, a lab and a round of drills, and what is said before an exam starts.
import { expect, it } from 'vitest';
import type { ExamOptions } from '#practice/session/index.ts';
import { readBuiltInCatalog } from '../../progress/study/catalog.ts';
import { Student } from '../../progress/study/student.ts';

const catalog = readBuiltInCatalog();
const createStudent = (): Student => new Student({}, catalog);

function drawSet(student: Student, topic: string, options: ExamOptions = {}) {
  const plan = student.session.exam.drawn(topic, 7, { preferUnseen: true, ...options });
  return { ...plan, outlines: plan.tasks.map(({ lab }) => student.outline(lab)) };
}

it('has five tasks of different goals, and other shapes in the next set', () => {
  const student = createStudent();
  const first = drawSet(student, 'gateway');
  for (const { id } of first.outlines) student.attempt(id);
  const second = drawSet(student, 'gateway');

  expect([first.id, first.title, first.notes]).toEqual(['topic', 'New tasks: Gateways, HTTPRoutes', []]);
  expect(new Set(first.outlines.map(({ shape }) => shape?.split('/')[1])).size).toBe(5);
  expect(new Set([...first.outlines, ...second.outlines].map(({ shape }) => shape)).size).toBe(10);
});

it('says that a topic has fewer tasks, and how many of them the user has seen', () => {
  const student = createStudent();
  const { outlines } = drawSet(student, 'node-maintenance', { tasks: 10 });
  student.attempt(outlines.find(({ shape }) => shape)!.id);

  expect(student.session.exam.preview('node-maintenance', { tasks: 10 })).toMatchObject({
    caveat: 'topic',
    notes: [
      `This topic has too few different tasks, so the set has only ${outlines.length}.`,
      'You have seen 1 of these tasks before, apart from their names and values.',
    ],
  });
});

it('fills a time limit, and draws the same for a seed whatever the user has done', () => {
  const student = createStudent();
  const draw = () => drawSet(student, 'helm', { minutes: 30, preferUnseen: false });
  const before = draw();
  student.attempt(before.tasks[0]!.lab);

  expect([before.minutes, draw().tasks]).toEqual([30, before.tasks]);
  expect(before.tasks.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(30);
});

it('takes the tasks and the drills with a narrow word first', () => {
  const { progress, session } = createStudent();

  expect(progress.pickTest({ subject: 'priorityclass' }).task.title).toContain('PriorityClass');
  expect(progress.pickTopicLab('priorityclass')?.task.title).toContain('PriorityClass');
  expect(progress.pickTopicLab('nodeport')?.task.title).toContain('NodePort');
  expect(session.drills.plan('priority class', 1).ids).toEqual(['dr-priorityclass']);
});

it('prefers an ID to a topic, except that of a tutorial', () => {
  const { progress, session } = createStudent();

  expect(['ts-kubelet-stopped', 'dr-role', 'mock-a'].map((id) => progress.pickTopicLab(id))).toEqual(
    Array(3).fill(undefined),
  );
  expect(progress.pickTopicLab('gateway')?.task.skills?.[0]).toMatch(/^(gateways|http-routes)$/);
  expect(session.drills.plan('role', 1).ids).toEqual(['dr-role']);
});

it.each<[string, ExamOptions, string]>([
  ['tls', {}, '"tls" can mean several topics. Name one of them: '],
  ['gatewya', {}, 'Unknown exam or topic "gatewya". Did you mean gateway?'],
  ['helm', { failed: true }, 'An exam on a topic takes only --tasks, --minutes, --seed and --practice.'],
  ['helm', { tasks: 0 }, 'An exam must have at least one task.'],
  ['helm', { minutes: 1 }, 'No task on Helm fits in this time limit.'],
])('refuses the exam %s with %j', (topic, options, message) => {
  expect(() => createStudent().session.exam.validateStart(topic, options)).toThrow(message);
});

it('saves a custom exam on chosen topics as a set, and names the command for new tasks if labs are missing', () => {
  const { exam } = createStudent().session;
  const plan = exam.drawn('random', 4, { competency: ['gateway'], tasks: 10 });

  expect([plan.id, exam.drawn('random', 4, { tasks: 3 }).id]).toEqual(['topic', 'random']);
  expect(plan.notes.at(-1)).toBe('For new tasks on this topic, run `cka-lab exam start gateway`.');
});

it('says why an exam cannot count in full', () => {
  const student = createStudent();
  const readCaveat = (id: string, options: ExamOptions = {}) => student.session.exam.preview(id, options).caveat;
  expect([readCaveat('mock-a'), readCaveat('hard'), readCaveat('generated', { practice: true })]).toEqual([
    undefined,
    'hard',
    'practice',
  ]);

  student.takeExam('mock-a');
  expect(readCaveat('mock-a')).toBe('seen');
});
