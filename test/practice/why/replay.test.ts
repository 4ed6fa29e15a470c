// Tests that `why` explains the request that the user's command has really made.
import { expect, it } from 'vitest';
import { commandInShell } from '#practice/diagnosis/why/context.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { askWhy, newSandbox, runSetup } from './sandbox.ts';

const sandbox = newSandbox();
runSetup(
  sandbox,
  `kubectl create deployment menu --image=nginx
kubectl create service nodeport menu --tcp=80:80 --node-port=30080
kubectl set selector service menu app=menus; sleep 30`,
);

const terminal = createTerminal(sandbox);
runInSimulatedTime(
  terminal.run('PORT=30080', () => {}),
  sandbox,
  {},
  { total: 1000 },
);
const [shell = expect.unreachable()] = terminal.state.shells;

const findCause = (line: string, error?: string): string | undefined =>
  /^Cause: (.*)/m.exec(askWhy(sandbox, '', { command: commandInShell(shell, line), error, isLatest: true }))?.[1];

it.each([
  'ssh controlplane curl -sS localhost:30080',
  'ssh node01 curl -sS 127.0.0.1:$PORT',
  'for i in 1 2; do ssh node01 "curl -sS localhost:$PORT"; done',
])("gives `%s` the cause of a request to the node's address", (line) => {
  expect(findCause(line)).toMatch(/^Service menu selects app=menus/);
  expect(findCause(line)).toBe(findCause('ssh controlplane curl -sS 172.30.1.2:30080'));
});

it.each([
  ['curl -sS http://$ADDRESS:$PORT/', 'ADDRESS', 'http://:30080/'],
  ['ssh node01 curl -sS http://$ADDRESS/', 'ADDRESS', 'http:///'],
  ["ssh node01 'curl -sS localhost:$PORT'", 'PORT', 'localhost:'],
  ['kubectl exec deploy/menu -- curl -sS http://$ADDRESS:80', 'ADDRESS', 'http://:80'],
])('names the empty variable in `%s`', (line, name, url) => {
  expect(findCause(line)).toBe(`The variable ${name} is empty, so the request goes to \`${url}\`.`);
});

it('does not blame an empty variable in the path', () => {
  expect(findCause('ssh node01 curl -sS localhost:30080/$PAGE')).toMatch(/^Service menu selects/);
});

it('explains a command only if it fails as it did for the user', () => {
  const line = 'ssh node01 curl -sS localhost:1';
  const refused = "curl: (7) Failed to connect to localhost port 1 after 12 ms: Couldn't connect to server";
  expect(findCause(line, refused)).toMatch(/^Nothing listens on port 1 /);
  expect(findCause(line, 'bash: k: command not found')).toMatch(/^Service menu selects/);
});

it.each(['-bash: ', 'bash: line 3: ', 'bash: -c: line 1: '])(
  "ignores the shell's prefix `%s` in an error",
  (prefix) => {
    expect(findCause('git status', `${prefix}git: command not found`)).toMatch(/^This is a limit of the lab/);
  },
);
