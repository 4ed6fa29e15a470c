// Tests that the labs of a reserved exam are hidden until the exam has been finished.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { listKnownValues } from '#app/cli/completion/values.ts';
import { formatExamList } from '#app/cli/text/examText.ts';
import { detectOutputStyle, plainTheme } from '#app/cli/text/outputStyle.ts';
import { readExams, readLabs, readPages, readTutorials } from '#app/content/labs.ts';
import { ProgressFile } from '#app/store/progress.ts';
import { formatDay } from '#practice/progress/study/index.ts';
import { Student } from '../../progress/study/student.ts';

const reservedIds = readExams().flatMap(({ reserved, tasks }) => (reserved ? tasks.map(({ lab }) => lab) : []));
const reservedLabs = readLabs().filter(({ id }) => reservedIds.includes(id));

/** Returns the IDs of the reserved labs whose ID or title occurs anywhere in a value. */
function findRevealed(value: unknown): string[] {
  const text = JSON.stringify(value);
  return reservedLabs.filter(({ id, title }) => text.includes(id) || text.includes(title)).map(({ id }) => id);
}

function finishExam(student: Student, id: string): void {
  student.session.exam.start(id);
  student.session.exam.finish();
  student.sleep(7);
}

const formatExams = ({ session }: Student): string[] =>
  formatExamList(session.exam.offers(), { ...detectOutputStyle(), theme: plainTheme })
    .split('\n')
    .filter((line) => line.startsWith('mock-e'))
    .map((line) => line.replace(/ +/g, ' '));

describe('before the exam', () => {
  it('no list, suggestion, random exam, page or tutorial reveals its labs', () => {
    const student = new Student();
    const { session, progress } = student;
    finishExam(student, 'mock-a');
    const drawn = Array.from({ length: 10 }, (_, seed) => [
      session.exam.drawn('random', seed, {}),
      session.exam.drawn('random', seed, { domain: ['storage'] }),
    ]);
    const shown = [session.labs(), session.exam.offers(), session.exam.report(), drawn, readPages(), readTutorials()];
    expect(reservedLabs).toHaveLength(16);
    expect(findRevealed([shown, progress.view(), progress.plan(), progress.readiness()])).toEqual([]);
    expect(progress.view().total.labs).toBe(readLabs().length - 16);
  });

  it('a lab cannot be started, and is not suggested for a misspelled ID', () => {
    const { session } = new Student();
    expect(() => session.start('ca-flannel-install')).toThrow(
      'The lab ca-flannel-install is reserved for the exam mock-e, and becomes available after you finish that exam. Run `cka-lab exam start mock-e` to take it.',
    );
    expect(() => session.start('ca-flanel-install')).toThrow(
      'Unknown lab "ca-flanel-install". Run `cka-lab labs` to list the labs.',
    );
  });

  it('the list of exams says that it is reserved', () =>
    expect(formatExams(new Student())).toEqual([
      'mock-e Mock exam E: final rehearsal 120 16 reserved',
      'mock-e is reserved: its tasks become labs after you finish it. Take it last.',
    ]));

  it('the plan keeps it for the last mock exam', () => {
    const student = new Student();
    const planFor = (days: number): string[] => {
      student.progress.setGoal({ examDate: formatDay(student.store.day(student.now) + days) });
      return student.progress.plan().mockExams.map(({ id }) => id);
    };
    expect(planFor(40)).toEqual(['mock-a', 'generated', 'generated', 'mock-e']);
    expect(planFor(6)).toEqual(['mock-e']);
    finishExam(student, 'mock-a');
    expect(planFor(40)).toEqual(['generated', 'generated', 'generated', 'mock-e']);
    finishExam(student, 'mock-e');
    expect(planFor(40)).toEqual(Array(4).fill('generated'));
  });
});

it('the exam uses its own labs, which stay hidden while it runs and are ordinary labs afterward', () => {
  const student = new Student();
  const { session } = student;
  const { tasks, notes } = session.exam.start('mock-e');
  expect([tasks.map(({ lab }) => lab.id), notes]).toEqual([reservedIds, []]);
  expect(findRevealed(session.labs())).toEqual([]);
  expect(findRevealed(session.exam.finish())).toHaveLength(16);
  expect(session.labs()).toHaveLength(readLabs().length);
  expect(formatExams(student)).toEqual(['mock-e Mock exam E: final rehearsal 120 16 1 0']);
});

it('imported progress makes the labs available', () => {
  const first = new Student();
  const second = new Student();
  finishExam(first, 'mock-e');
  second.progress.imported(first.progress.exported(), 'progress.json');
  expect(findRevealed(second.session.labs())).toHaveLength(16);
});

it('shell completion follows the saved progress', () => {
  const home = mkdtempSync(join(tmpdir(), 'cka-lab-reserved-'));
  vi.stubEnv('CKA_LAB_HOME', home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  expect(findRevealed(listKnownValues('start', 'lab'))).toEqual([]);
  const student = new Student();
  finishExam(student, 'mock-e');
  new ProgressFile(home).change((draft) => {
    draft.exams.push(...student.session.exam.reports());
  });
  expect(findRevealed(listKnownValues('start', 'lab'))).toHaveLength(16);
});
