// The record of what each command did, whatever its spelling.

import { expect, test } from 'vitest';
import { DiskAttemptStore } from '#app/store/attempts/store.ts';
import type { CommandEffects, FileAccess, ObjectTarget } from '#lib/effects.ts';
import { SecretMask } from '#practice/review/secretMask.ts';
import { isFailureStatus, listReviewSlips } from '#practice/review/slips.ts';
import { buildTimeline } from '#practice/review/timeline.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const words = (...all: unknown[]) => all.filter(Boolean).join(' ');
const formatTarget = ({ kind, namespace, name }: ObjectTarget) =>
  words(kind, [namespace, name].filter(Boolean).join('/'));
const formatFiles = (label: string, files: readonly FileAccess[]) =>
  files
    .filter(({ path }) => !/\/\.|^\/etc\/(profile|bash)/.test(path))
    .map(({ host, path }) => `${label} ${host}:${path}`);

const formatEffects = ({
  kubectl,
  writes,
  filesRead,
  filesWritten,
  filesRefused,
  error,
  warning,
  endsWithChange,
}: CommandEffects) => [
  ...kubectl.map(({ verb, isWrite, isDryRun, targets }) =>
    words(isWrite ? 'writer' : 'reader', `"${verb}"`, ...targets.map(formatTarget), isDryRun && '(dry run)'),
  ),
  ...writes.map((write) => words(write.outcome, write.verb, formatTarget(write), write.subresource)),
  ...formatFiles('read', filesRead),
  ...formatFiles('wrote', filesWritten),
  ...formatFiles('could not write', filesRefused),
  ...[error, warning].flatMap((message) =>
    message ? `${message.program?.argv[0] ?? 'shell'} printed ${message.text}` : [],
  ),
  ...(endsWithChange ? ['ends with a change'] : []),
];

async function recordSteps(lines: string[]) {
  const user = new AttemptFixture();
  user.session.start(reviewLabs[0]!.id);
  await user.type(...lines);
  return buildTimeline(new DiskAttemptStore(user.home).read(1).events, () => false).steps;
}

async function record(...lines: string[]) {
  const steps = await recordSteps(lines);
  return steps.map(({ line, effects }) => [line, ...formatEffects(effects!)].join('\n  ')).join('\n');
}

test('records accepted, refused and simulated requests', async () => {
  expect(
    await record(
      'k get ns default && k create deploy a --image=nginx',
      'k create deploy a --image=nginx || true',
      'k scale deploy/a --replicas 2 -n default; k get deploy',
      'k delete deploy a --dry-run=server',
      'k create clusterrole r --verb=get --resource=po --dry-run=client --output=yaml > r.yaml',
      'k apply -f r.yaml',
      'k auth can-i get pods',
      'k label ns default a=b',
    ),
  ).toMatchInlineSnapshot(`
    "k get ns default && k create deploy a --image=nginx
      reader "get" Namespace default
      writer "create deployment" Deployment a
      accepted create Deployment default/a
      ends with a change
    k create deploy a --image=nginx || true
      writer "create deployment" Deployment default/a
      refused create Deployment default/a
      kubectl printed error: failed to create deployment: deployments.apps "a" already exists
    k scale deploy/a --replicas 2 -n default; k get deploy
      writer "scale" Deployment default/a
      reader "get" Deployment
      accepted patch Deployment default/a scale
    k delete deploy a --dry-run=server
      writer "delete" Deployment default/a (dry run)
      dryRun delete Deployment default/a
    k create clusterrole r --verb=get --resource=po --dry-run=client --output=yaml > r.yaml
      writer "create clusterrole" ClusterRole r (dry run)
      wrote base:/home/candidate/r.yaml
      ends with a change
    k apply -f r.yaml
      writer "apply" ClusterRole r
      accepted create ClusterRole r
      read base:/home/candidate/r.yaml
      ends with a change
    k auth can-i get pods
      reader "auth can-i"
    k label ns default a=b
      writer "label" Namespace default
      accepted patch Namespace default
      ends with a change"
  `);
});

test('records what kubectl parsed before it failed', async () => {
  expect(
    await record(
      "k create cj --shedule '* * * * *' tick --image=busybox -n kube-system",
      'k descibe deploy a',
      'k expose deploy none --name=front --port=80',
      'k drain node9 --timeout soon',
      `echo '{"apiVersion":"a.io/v1","kind":"Beacon","metadata":{"name":"b"}}' | k apply -f -`,
      'k create secret generic --help',
    ),
  ).toMatchInlineSnapshot(`
    "k create cj --shedule '* * * * *' tick --image=busybox -n kube-system
      writer "create cronjob" CronJob kube-system/tick
      kubectl printed error: unknown flag: --shedule
    k descibe deploy a
      kubectl printed error: unknown command "descibe" for "kubectl"
    k expose deploy none --name=front --port=80
      writer "expose" Service default/front
      kubectl printed Error from server (NotFound): deployments.apps "none" not found
    k drain node9 --timeout soon
      writer "drain" Node node9
      kubectl printed error: invalid argument "soon" for "--timeout" flag: time: invalid duration "soon"
    echo '{"apiVersion":"a.io/v1","kind":"Beacon","metadata":{"name":"b"}}' | k apply -f -
      writer "apply" Beacon default/b
      kubectl printed error: resource mapping not found for name: "b" namespace: "" from "STDIN": no matches for kind "Beacon" in version "a.io/v1"
    k create secret generic --help
      reader "create secret generic" Secret"
  `);
});

test('records files, errors and warnings on the hosts', async () => {
  expect(
    await record(
      'echo "a: 1" > a.yaml; cp a.yaml b.yaml',
      'yq -i .a=2 a.yaml',
      'echo x > /etc/x',
      'ssh node01 sudo systemctl restart kublet',
      'ssh node01 sudo systemctl restart kubelet',
      `k patch ns default -p '{"spek":1}'`,
      'grep nothing a.yaml',
      'kubctl get pods',
    ),
  ).toMatchInlineSnapshot(`
    "echo "a: 1" > a.yaml; cp a.yaml b.yaml
      wrote base:/home/candidate/a.yaml
      wrote base:/home/candidate/b.yaml
      ends with a change
    yq -i .a=2 a.yaml
      read base:/home/candidate/a.yaml
      wrote base:/home/candidate/a.yaml
      ends with a change
    echo x > /etc/x
      could not write base:/etc/x
      shell printed -bash: /etc/x: Permission denied
    ssh node01 sudo systemctl restart kublet
      read base:/etc/hosts
      systemctl printed Failed to restart kublet.service: Unit kublet.service not found.
    ssh node01 sudo systemctl restart kubelet
      read base:/etc/hosts
      ends with a change
    k patch ns default -p '{"spek":1}'
      writer "patch" Namespace default
      accepted patch Namespace default
      kubectl printed Warning: unknown field "spek"
      ends with a change
    grep nothing a.yaml
      read base:/home/candidate/a.yaml
    kubctl get pods
      kubctl printed -bash: kubctl: command not found"
  `);
});

test.each<[name: string, lines: string[], slips: string[]]>([
  [
    'a corrected namespace',
    ['k get role system:controller:token-cleaner', 'kubectl -nkube-system get roles/system:controller:token-cleaner'],
    ['namespace'],
  ],
  ['another object', ['k get deploy web', 'k get role system:controller:token-cleaner -n kube-system'], []],
  [
    'another flag',
    [
      'k get role system:controller:token-cleaner --wide',
      'k get role system:controller:token-cleaner -n kube-system -o wide',
    ],
    [],
  ],
  ['a repeated command', ['k get cm a -n default', 'k create cm a; k get cm a -n default'], []],
  ['a denied permission', ['k auth can-i get pods --as a -n a', 'k auth can-i get pods -n b'], []],
  [
    'a change on the wrong host',
    ['sudo rm /var/lib/kubelet/config.yaml', 'ssh node01', 'sudo rm /var/lib/kubelet/config.yaml'],
    ['host'],
  ],
  ['a status on two hosts', ['systemctl is-active kubelet', 'ssh node01', 'systemctl is-active kubelet'], []],
  ['a request on two hosts', ['curl localhost:10248/healthz', 'ssh node01', 'curl localhost:10248/healthz'], []],
])('finds the slips in %s', async (_, lines, slips) => {
  expect(listReviewSlips(await recordSteps(lines), [], '', []).map(({ kind }) => kind)).toEqual(slips);
});

test('masks the values in failed commands on Secrets', async () => {
  const steps = await recordSteps([
    `k patch secret nope -p '{"stringData":{"p":"VALUE"}}'`,
    `k patch secret/nope --type=json --patch='[{"op":"add","path":"/data/p","value":"VALUE"}]'`,
    'k create secret generic a --from-litral=p=VALUE -n default',
    'k create secrt generic a p=VALUE',
    'k create secret docker-registry a --docker-password VALUE --docker-server=b',
  ]);
  expect(steps.map(({ line, effects }) => new SecretMask([]).maskCommand(line, effects))).toMatchInlineSnapshot(`
    [
      "k patch secret nope -p <omitted>",
      "k patch secret/nope --type=json --patch=<omitted>",
      "k create secret generic a --from-litral=p=<omitted> -n default",
      "k create secrt generic a p=<omitted>",
      "k create secret docker-registry a --docker-password <omitted> --docker-server=b",
    ]
  `);
});

test('counts neither a logout nor a terminated command as failed', async () => {
  const steps = await recordSteps(['ssh node01', 'false', 'exit', "bash -c 'exit 143'"]);
  expect(steps.map(({ end }) => isFailureStatus(end?.status))).toEqual([false, true, false, false]);
});
