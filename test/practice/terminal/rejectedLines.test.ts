// Lines that bash 5.2 rejects at its prompt, and similar ones for which it waits.
import { expect, it } from 'vitest';
import { isIncompleteCommand } from '#linux/shell/syntax.ts';
import { expandHistory } from '#practice/terminal/historyExpansion.ts';

it.each([
  [`sh -c "echo 'It works!' > f"`, "!'"],
  [`echo done!'a'`, "!'a'"],
  ['echo "a!; b"', '!'],
])('%s names no event', (line, event) => {
  expect(expandHistory(line, ['ls'])).toEqual({ error: `${event}: event not found` });
});

it.each(['k describe pod <name>', 'ls >', 'ls 2>>', 'cat <<', 'cat <<<', 'if true; then ls >', 'ls; fi; ls |', 'for'])(
  '%s is an error',
  (line) => expect(isIncompleteCommand(line)).toBe(false),
);

it.each([
  'ls |',
  'ls &&',
  'if true',
  'if true; then',
  'for a in b',
  'for a in b;',
  'for a',
  'while true; do',
  'f()',
  'f() {',
  '(ls',
  'case a in',
  'case a in b)',
  'echo "a',
  'echo $(ls',
  '[[ a &&',
  'a=(',
  'if (ls)',
  'while true; do if ls; then ls; fi',
])('%s continues on the next line', (line) => expect(isIncompleteCommand(line)).toBe(true));
