// Types the keys that the editor tutorial teaches into the real vim, with the settings of the base host.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { readTutorials } from '#app/content/labs.ts';
import { Cluster } from '#cluster/index.ts';
import { readFile } from '#linux/host/index.ts';
import { applyEdit } from '#practice/labs/index.ts';
import { replayTutorial, typeCommand } from '#practice/session/labs/tutorialReplay.ts';
import { createTerminal } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from './learner.ts';

const hasVim = spawnSync('vim', ['--version']).status === 0;
const tutorial = readTutorials().find(({ id }) => id === 'editor');
const files = tutorial?.files ?? {};
const example = files['tutorial/example.yaml']?.trimEnd();

/** The keys for each step. Those in backticks must be in a code span of the step. */
const cases = [
  ['quit', '`dd``:q!`\n'],
  ['insert', 'jjj$hhhh`i`first-\x1b`:wq`\n'],
  ['line', '/app:\n`o`    tier: web\x1b`:wq`\n'],
  ['search', '`/stdin`\n`dd`:wq\n'],
  ['undo', '`dG``u``/status`\n`dG``:wq`\n'],
  ['copy', '/COLOR\n`2yy``P`/COLOR\n`cw``BORDER`\x1b:wq\n'],
  ['move', '/labels\n`2dd`gg/name: draft\n`p`:wq\n'],
  ['indent', '/ports\n`V``j``>`:wq\n'],
  ['paste', `:set autoindent\n/image\n\`:set paste\`\n\`o\`${example}\x1b\`:set nopaste\`\n\`V\`kk\`2>\`:wq\n`],
  ['paste', '/image\n:r tutorial/example.yaml\n`V`jj`2>`:wq\n'],
  ['repair', '`:11`\n0`x`:wq\n'],
  ['challenge', '/env\nVjj>/COLOR\n2yyjp/COLOR\ncwSIZE\x1b/blue\ncwlarge\x1b:wq\n'],
] as const;

it.skipIf(!hasVim).each(cases)('the keys of the step %s make its edit', (id, keys) => {
  const { text, hints = [], solution = '', edit } = tutorial?.steps.find((step) => step.id === id) ?? {};
  const path = /^vim (\S+)$/m.exec(solution)?.[1] ?? '';
  const directory = mkdtempSync(join(tmpdir(), 'cka-lab-vim-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(join(directory, 'tutorial'));
  const vimrc = readFile(initialClusterState('standard').base, '/home/candidate/.vimrc') ?? '';
  for (const [name, contents] of Object.entries({ ...files, vimrc, keys: keys.replaceAll('`', '') }))
    writeFileSync(join(directory, name), contents);
  const options = ['-N', '-n', '-i', 'NONE', '-u', 'vimrc', '-s', 'keys', path];
  const { status } = spawnSync('vim', options, { cwd: directory, stdio: 'ignore', timeout: 30_000 });
  const given = files[path] ?? '';
  expect([status, parse(readFileSync(join(directory, path), 'utf8'))]).toEqual([
    0,
    parse(edit ? applyEdit(given, edit) : given),
  ]);
  expect(keys.match(/`[^`]+`/g)?.filter((span) => ![text, ...hints].join(' ').includes(span)) ?? []).toEqual([]);
});

it('a rejected edit prints the path of a copy that has the change', () => {
  const step = tutorial?.steps.find(({ id }) => id === 'rejected');
  if (!tutorial || !step) throw new Error('the step does not exist');
  const cluster = new Cluster(initialClusterState('standard'), false);
  replayTutorial(cluster, tutorial, tutorial.steps.indexOf(step) + 1);
  const { output } = typeCommand(cluster, createTerminal(cluster), step, 'kubectl edit pod sketch');
  const [path = ''] = /\/tmp\/kubectl-edit-\d+\.yaml/.exec(output) ?? [];
  expect(readFile(cluster.state.base, path)).toContain('workingDir: /usr');
});
