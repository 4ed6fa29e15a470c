// The one meaning of each function key. `openTestApp` checks the actions of every frame of every test against it.
import { type Action, isFunctionKey } from '#app/ui/frame/actions.ts';

/** The actions that may have each key. F8 and F9 also close what they opened. */
const actionsByKey: Readonly<Record<string, readonly string[]>> = {
  f1: ['help'],
  f2: ['lab.check', 'lab.submit', 'steps.check'],
  f3: ['lab.noHelp', 'lab.hint', 'lab.hintsLeft', 'tutorial.hint', 'steps.unfold', 'steps.fold'],
  f4: [
    'lab.noHelp',
    'lab.solution',
    'review.solution',
    'drill.solution',
    'drill.skip',
    'tutorial.answer',
    'tutorial.giveUp',
  ],
  f5: ['exam.previous', 'tutorial.previous', 'steps.previous'],
  f6: ['back', 'home', 'lab.list', 'exam.tasks', 'drill.end', 'drill.list', 'steps.course'],
  f7: ['lab.next', 'menu.next', 'exam.next', 'tutorial.next', 'tutorial.finish', 'steps.next'],
  f8: ['docs', 'back'],
  f9: ['components', 'back'],
  f10: ['quit'],
};

export const findMisusedFunctionKeys = (actions: readonly Action[]): string[] =>
  actions.flatMap(({ name, keys = [] }) =>
    keys.filter((key) => isFunctionKey(key) && !actionsByKey[key]?.includes(name)).map((key) => `${key}: ${name}`),
  );
