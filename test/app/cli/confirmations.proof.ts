// Tests that every command which docs/scripting.md lists under "Confirmations" asks before it discards work.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Computer } from '../ui/simulatedUser/computer.ts';

const commands = [
  ['start', 'start wl-rollout-strategy'],
  ['test', 'test gen-rbac-2-1'],
  ['play', 'play --no-app labs/troubleshooting/ts-error-lines-to-file'],
  ['review', 'review --retry 1'],
  ['exam repair', 'exam repair'],
] as const;

it('has a case for each command that the manual lists', () => {
  const [listed] = /^.*(?= prompt in any terminal)/m.exec(readFileSync('docs/scripting.md', 'utf8'))!;
  expect(listed.match(/(?<=`)[a-z][a-z ]+(?=`(?:,| and|$))/g)).toEqual(commands.map(([name]) => name));
});

it('keeps the open lab if the user declines', async () => {
  const computer = new Computer();
  const { session, store } = computer;
  session.exam.start('placement', { seed: 1 });
  session.exam.finish();
  session.start('gen-rbac-1-1');
  computer.type('kubectl create namespace work');
  const { opened } = store.readProgress();

  for (const [, line] of commands) {
    const { output } = await computer.runAndAnswer('n', ...line.split(' '));
    expect(output, line).toMatch(/Your work in the current lab, ".*", will be lost\. Continue\? \[y\/N\] n\n$/);
    expect(store.readProgress().opened, line).toEqual(opened);
  }
});
