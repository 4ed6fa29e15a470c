// Tests that `why` explains the request that the user's command has really made.
import { expect, it } from 'vitest';
import { commandInShell, commandOnHost, copyCluster } from '#practice/diagnosis/why/context.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { askWhy, askWhyLater, newSandbox, runSetup } from './sandbox.ts';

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

const pods = newSandbox();
runSetup(
  pods,
  `kubectl run box --image=busybox -- sleep 9999
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- date; sleep 80`,
);
const finished = '$(kubectl get pods --field-selector status.phase=Succeeded -o name | head -1)';

it.each([
  ['kubectl exec box -- bash', 'The container of Pod box has no program bash.'],
  [
    `echo 'apiVersion: v1\nkind: Pod\nmetadata: {generateName: web-}\nspec: {containers: [{name: app}]}' | kubectl create -f -`,
    /image/,
  ],
  [`kubectl exec ${finished} -- date`, 'The Pod has completed, so it has no running container to enter.'],
  [`kubectl logs ${finished} --previous`, 'has never restarted, so it has no previous log.'],
])('explains `%s` a moment after it has failed', (line, cause) => {
  expect(/^Cause: .*/ms.exec(askWhyLater(copyCluster(pods.state), commandOnHost('base', line)))?.[0]).toMatch(cause);
});

it.each([
  ['kubectl get nodes', 'No failure found now: the command succeeds on a copy of the cluster.'],
  ['kubectl get pod nope', 'It fails in another way now, so run it again before you ask for the cause.'],
])('shows the recorded error if `%s` does not repeat it', (line, verdict) => {
  const answer = askWhy(pods, '', { command: commandOnHost('base', line), error: 'error: EOF', isLatest: true });
  expect(answer).toBe(`This command failed: ${line}\nIt printed \`error: EOF\`. ${verdict}`);
});

it('looks ahead for a Pod that is starting, although the error will change', () => {
  const cluster = copyCluster(pods.state);
  runSetup(cluster, 'kubectl run bad --image=nginx:nope');
  expect(askWhy(cluster, '-- kubectl logs bad')).toMatch(/^Cause: .*nope/m);
});
