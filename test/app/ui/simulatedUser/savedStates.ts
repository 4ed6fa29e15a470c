// The saved states from which the simulated user starts. A user who never loses a point would meet few transitions.
import { recordDrillRun } from '#practice/progress/index.ts';
import { finalCheckItem, isRequired, type PlanItem } from '#practice/progress/study/index.ts';
import type { Choices } from '../../../practice/diagnosis/mutation/random.ts';
import type { Computer } from './computer.ts';

/** One task fails, two are partly solved, two are never opened, and any others are solved. */
function takeExam(computer: Computer, choices: Choices, id: string): void {
  const { exam } = computer.session;
  const { tasks } = exam.start(id, { seed: choices.below(1000) });
  for (const [i, { n }] of choices.shuffle(tasks).slice(2).entries()) {
    exam.open(n);
    if (i === 0) computer.type('touch notes.txt');
    else computer.work(i < 3 ? 'half' : 'all');
  }
  exam.finish();
  computer.wait(10);
}

function failTest({ session }: Computer, id = session.progress.pickTest().task.id): void {
  session.startTest(id);
  session.taskShown();
  session.submit();
}

/** A test fails, and a lab is solved with the solution. */
function finishItem(computer: Computer, choices: Choices, { kind, id }: PlanItem): void {
  const { session, store } = computer;
  computer.wait(60);

  if (kind === 'exam') takeExam(computer, choices, id);
  else if (kind === 'test') failTest(computer, id);
  else if (kind === 'page') session.progress.recordPageRead(id);
  else if (id === finalCheckItem.id) {
    session.finalChecks.start(choices.below(1000));
    session.submit();
  } else if (kind === 'drill')
    store.changeProgress((draft) => {
      for (const drill of store.drills().filter((one) => one.id === id || one.group === id))
        recordDrillRun(draft, { drill: drill.id, at: Date.now(), done: true, time: 9000, keys: 40, firstTry: true });
    });
  else {
    session.start(id);
    session.solution();
    computer.work('all');
    session.check();
  }
}

function finishDay(computer: Computer, choices: Choices): void {
  const { progress } = computer.session;
  for (let count = 0; count < 12; count++) {
    const item = progress.plan().items.find(isRequired);
    if (!item) return;
    finishItem(computer, choices, item);
  }
  throw new Error("Today's list does not end.");
}

function leaveExam(computer: Computer, choices: Choices, practice: boolean): void {
  const { exam } = computer.session;
  exam.start('placement', { seed: choices.below(1000), practice });
  exam.open(2);
  computer.work('half');
  if (practice) exam.pause();
  computer.wait(3600);
}

export const savedStates: Readonly<Record<string, (computer: Computer, choices: Choices) => void>> = {
  'first-exam': (computer, choices) => takeExam(computer, choices, 'placement'),
  'mock-exam': (computer, choices) => takeExam(computer, choices, `mock-${'abcde'[choices.below(5)]}`),
  'failed-test': (computer, choices) =>
    failTest(computer, computer.session.progress.pickTest({ seed: choices.below(1000) }).task.id),
  'finished-day': finishDay,
  'paused-exam': (computer, choices) => leaveExam(computer, choices, true),
  'expired-exam': (computer, choices) => leaveExam(computer, choices, false),
};
