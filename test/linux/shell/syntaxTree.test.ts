// Tests finding and replacing the commands of a line.
import { expect, it } from 'vitest';
import { findSimpleCommands, listPipelines } from '#linux/shell/syntaxTree.ts';

it.each([
  ['echo "helm; a"|helm list -n a|head -n 6', 'echo "helm; a"|sudo new|head -n 6'],
  ['A=1 helm 2>&1 list > out', 'sudo A=1 new 2>&1 > out'],
  ['echo "$(helm list)" && ls', 'echo "$(sudo new)" && ls'],
  ['helm install -f - <<EOF\nhelm\nEOF', 'sudo new <<EOF\nhelm\nEOF'],
  ['helm "list', undefined],
])('replaces helm in %j', (line, replaced) => {
  const command = findSimpleCommands(line).find(({ values }) => values[0] === 'helm');
  expect(command?.replace(['new'], { wrapper: 'sudo' })).toBe(replaced);
});

it('tells a filter from a command that reads files', () => {
  expect(findSimpleCommands('grep -r a || ls | grep a').map(({ isPiped }) => isPiped)).toEqual([false, false, true]);
});

it('splits a list into its pipelines', () => {
  expect(listPipelines('a | b && c ";"; d $(e; f)')).toEqual(['a | b', 'c ";"', 'd $(e; f)']);
});
