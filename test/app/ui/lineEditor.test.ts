// Tests bash's line editing keys. `|` marks the cursor.
import { expect, it } from 'vitest';
import { applyEditKey, type EditedLine, emptyLine, insertText } from '#app/ui/terminal/lineEditor.ts';

const lineAt = (marked: string): EditedLine => ({
  ...emptyLine,
  text: marked.replace('|', ''),
  cursor: marked.indexOf('|'),
});
const marked = ({ text, cursor }: EditedLine): string => `${text.slice(0, cursor)}|${text.slice(cursor)}`;

it.each([
  ['kubectl get pods|', 'ctrl-a', '|kubectl get pods'],
  ['kubectl| get pods', 'ctrl-e', 'kubectl get pods|'],
  ['kubectl get -n kube-system pods|', 'alt-b alt-b', 'kubectl get -n kube-|system pods'],
  ['|kubectl get-all', 'alt-f alt-f', 'kubectl get|-all'],
  ['get pods/web-1  |', 'ctrl-w', 'get |'],
  ['get pods/web-1|', 'alt-backspace', 'get pods/web-|'],
  ['one two| three', 'ctrl-u', '| three'],
  ['one two| three', 'ctrl-k', 'one two|'],
  ['one two| three', 'ctrl-k ctrl-a ctrl-y', ' three|one two'],
  ['on|e', 'ctrl-d', 'on|'],
  ['aü🙂|', 'backspace backspace', 'a|'],
  ['🙂|', 'left', '|🙂'],
  ['teh|', 'ctrl-t', 'the|'],
  ['a b|', 'ctrl-w ctrl-w ctrl-_', 'a |'],
  ['one\ntwo|', 'home', '|one\ntwo'],
])('%s, %s: %s', (before, keys, after) => {
  expect(marked(keys.split(' ').reduce((line, key) => applyEditKey(line, key) as EditedLine, lineAt(before)))).toBe(
    after,
  );
});

it('inserts at the cursor and ignores non-editing keys', () => {
  expect(marked(insertText(lineAt('get| x'), ' pods'))).toBe('get pods| x');
  expect(applyEditKey(emptyLine, 'f7')).toBeUndefined();
});
