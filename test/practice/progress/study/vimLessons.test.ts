// Tests the plan and the lessons on a computer without vim.
import { expect, it } from 'vitest';
import { StudyModel } from '#practice/progress/study/index.ts';
import { findBeginnerSyllabus, listNeededTutorials } from '#practice/progress/study/planItems.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

const catalog = readBuiltInCatalog();
const message = 'This lesson needs vim. To install it, run: winget install vim.vim';

function createBeginner(): Student {
  const student = new Student({}, catalog);
  student.store.findMissingVim = () => ({ installCommand: 'winget install vim.vim' });
  student.store.changeProgress((draft) => {
    draft.goal = { experience: 'new', minutes: 120 };
  });
  return student;
}

it('plans the tutorials after the one on vim, and returns to it once vim is installed', () => {
  const student = createBeginner().study(3);
  const ids = student.days.flat().map(({ id }) => id);
  expect(ids.filter((id) => /vim|editor/.test(id))).toEqual([]);
  expect(ids).toContain(catalog.tutorials[3]?.id);
  const edit = { task: '', solution: 'vim pod.yaml', files: {}, prepare: [] };
  expect(findBeginnerSyllabus(new StudyModel(student.store))?.findLabGaps(edit)).toEqual([]);
  student.store.findMissingVim = () => undefined;
  expect(listNeededTutorials(new StudyModel(student.store))[0]?.id).toBe('editor');
});

it('refuses the vim lessons, and leaves them out of other rounds', () => {
  const { tutorial, drills } = createBeginner().session;
  expect(() => tutorial.enter('editor')).toThrow(message);
  expect(tutorial.following(catalog.tutorials[1]?.id)).toBe(catalog.tutorials[3]);
  for (const name of ['vim', 'vim-copy-lines']) expect(() => drills.start(name)).toThrow(message);
  for (const name of ['mixed', 'skill-manifests', 'tutorial-editor'])
    expect(drills.plan(name, 1).ids.filter((id) => id.startsWith('dr-vim'))).toEqual([]);
});
