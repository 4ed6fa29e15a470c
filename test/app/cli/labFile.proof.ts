// A lab in a single file, with the built program.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openHome } from './typedHome.ts';

const lab = `task: Copy the note.
files: {note.txt: done}
given: [~/note.txt]
checks: [{kind: file, path: ~/answer.txt, conditions: [{that: value == "done", expect: done}]}]
solution: |
  cat ~/note.txt
  cp ~/note.txt ~/answer.txt
`;

it('starts a file from Windows as an untrusted lab, and reads nothing beside it', () => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'note.yaml'), `\ufeff${lab.replaceAll('\n', '\r\n')}`, 'utf16le');
  for (const name of ['solution.sh', 'index.json']) writeFileSync(join(home, name), 'invalid');
  expect(type('cka-lab start gone.yaml')).toMatchInlineSnapshot(`
    "cka-lab: Cannot start gone.yaml: the file does not exist.
    "
  `);
  type('cka-lab start note.yaml');
  expect(type('cka-lab shell --simulated', 'cka-lab start note.yaml\n')).toMatchInlineSnapshot(`
    "cka-lab: this command is not available on the hosts of a lab that "cka-lab play" has opened.
    Run it outside this shell, or run "cka-lab stop" first.
    "
  `);
  expect(type('cka-lab ssh base bash -s', type('cka-lab solution --script'))).toBe('done');
  expect(JSON.parse(type('cka-lab check --json')).points).toBe(100);
});
