// Runs commands on the simulated hosts of the built program, exercising each feature that bundling could drop.
import { afterAll, expect, it } from 'vitest';
import { recordingStartTime } from '../recorded/recordings.ts';
import { ShippedUser } from './user.ts';

const user = new ShippedUser(recordingStartTime);
afterAll(() => user.leave());

/** Returns the terminal output for the lines. Uses a drill, which reads stdin, and omits its reminders. */
const screenAfter = (lines: string): string =>
  /\ncandidate@base:~\$ [\s\S]*\n(?=candidate@base:~\$ \n)/
    .exec(user.run(['drill', 'cronjob'], lines).stdout)?.[0]
    .slice(1)
    .replace(/^Still missing: CronJob .*\n/gm, '') ?? '';

/** Extracts the typed commands, which are the lines with a prompt. */
const linesOf = (screen: string): string =>
  [...screen.matchAll(/^candidate@base:~\$ (.*\n)/gm)].map((match) => match[1]).join('');

it.each([
  [
    'keys, certificates, another machine',
    `candidate@base:~$ openssl genrsa -out anna.key 2048; ls
anna.key
candidate@base:~$ openssl req -new -key anna.key -subj "/O=devs/CN=anna" -out anna.csr; openssl req -in anna.csr -noout -subject
subject=O = devs, CN = anna
candidate@base:~$ ssh node01 systemctl is-active kubelet
active
`,
  ],
  [
    'tools for texts',
    `candidate@base:~$ k get nodes -o json | jq -r '.items[].metadata.name'
controlplane
node01
node02
candidate@base:~$ k get node node01 -o yaml | yq .metadata.name
node01
candidate@base:~$ k get nodes --no-headers | awk '{ print NR, $1 }' | tail -1
3 node02
candidate@base:~$ printf 'b\\na\\n' | sort | sed s/a/c/ | tr b d
c
d
candidate@base:~$ diff <(echo a) <(echo b)
1c1
< a
---
> b
`,
  ],
  [
    'what kubectl seldom needs',
    `candidate@base:~$ k create cronjob bell --image=busybox --schedule='61 * * * *' -- date
error: failed to create cronjob: CronJob.batch "bell" is invalid: spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61
candidate@base:~$ k create cm a --from-literal=x=1; k patch cm a --type=json -p '[{"op":"replace","path":"/data/x","value":"2"}]'
configmap/a created
configmap/a patched
candidate@base:~$ k get cm a -o yaml | sed 's/x: "2"/x: "3"/' | k diff -f - | grep '^[+-] '
-  x: "2"
+  x: "3"
`,
  ],
])('%s', { tags: ['nightly'] }, (_, screen) => expect(screenAfter(linesOf(screen))).toBe(screen));

it
  .skipIf(process.platform === 'win32')
  .each([
    'cka-lab ssh base yes',
    `cka-lab ssh base 'trap "" INT; while true; do echo y; done'`,
    'echo yes | cka-lab shell',
    `cka-lab ssh base 'yes >&2' 2>&1`,
  ])('ends `%s` when its reader does', (line) => {
  expect(user.type(`timeout 60 bash -c "$(cat)" | head -n 1; echo \${PIPESTATUS[0]}`, line)).toMatchObject({
    stdout: 'y\n141\n',
    stderr: '',
  });
});
