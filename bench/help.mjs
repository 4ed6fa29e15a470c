// The waits for a check and for hints after a mistake, in the app.
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { Build } from './build.mjs';
import { millisecondRow as row, withApp } from './terminal.mjs';

const aim = 300;
const keys = { F2: '\x1bOQ', F3: '\x1bOR' };

/** The arguments of `cka-lab start`, and the user's wrong commands. */
const cases = {
  rbac: [
    'ca-rbac-sa-deployer',
    'kubectl create serviceaccount crane-bot -n shipyard',
    'kubectl create clusterrole workload-creator --verb=create --resource=deployments,statefulsets,daemonsets',
    'kubectl create rolebinding crane-bot -n shipyard --clusterrole=workload-creator --serviceaccount=default:crane-bot',
  ],
  taint: [
    'wl-dedicated-node',
    'kubectl label node node02 duty=batch',
    'kubectl patch deploy kiln -n ironworks -p {"spec":{"template":{"spec":{"nodeSelector":{"duty":"batch"},"tolerations":[{"key":"duty","value":"batch","effect":"NoSchedule"}]}}}}',
    'kubectl taint node node02 duty=batch:NoExecute',
  ],
  easy: [
    'incident --level easy --seed 11',
    'kubectl -n handbook set image deploy/portal *=nginx:latest',
    'kubectl cordon node01',
  ],
  exam: [
    'incident --level exam --seed 12',
    'kubectl -n newsroom set selector svc site app=frontend',
    'kubectl -n newsroom scale deploy site --replicas=0',
  ],
  hard: [
    'incident --level hard --seed 13',
    'kubectl -n parcels set env deploy/tracking DEBUG=1',
    'kubectl -n parcels patch svc shipments --type=json -p [{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]',
  ],
};

/** The milliseconds for which the main threads of the app's child processes have run. */
function readBackgroundTime({ child: { pid } }) {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
  return children.reduce(
    (sum, id) => sum + Number.parseInt(readFileSync(`/proc/${id}/schedstat`, 'utf8'), 10) / 1e6,
    0,
  );
}

/** Reads for six seconds, and then until the background has been idle for a second. */
async function readUntilIdle(terminal) {
  await pause(6000);
  for (let before = 0; readBackgroundTime(terminal) - before > 20; await pause(1000))
    before = readBackgroundTime(terminal);
}

const isAnswered = (title) => (screen) =>
  title.test(screen) && !/Checking\.\.\.|Looking for (a hint|the cause)/.test(screen);

async function measureAfterPause(terminal, name) {
  await terminal.waitFor(':~$');
  await readUntilIdle(terminal);
  const background = readBackgroundTime(terminal);
  const check = await terminal.send(keys.F2, isAnswered(/─ Check\b/));
  const hint = await terminal.send(keys.F3, isAnswered(/─ Hint\b/));
  return [
    row(`${name}: F2 after a pause`, check, aim),
    row(`${name}: F3 after it`, hint, aim),
    row(`${name}: background CPU time before them`, background),
  ];
}

async function measureWithoutPause(terminal, name) {
  await terminal.waitFor(':~$');
  return [row(`${name}: typing right after F3`, await terminal.send(`${keys.F3}%`, '$ %'), aim)];
}

export async function help({ root }) {
  if (process.platform !== 'linux') return [{ label: 'skipped: it reads CPU times from /proc' }];
  const rows = [];
  for (const [name, [start, ...commands]] of Object.entries(cases))
    for (const measure of [measureAfterPause, measureWithoutPause]) {
      const build = new Build(root);
      try {
        for (const line of [`cka-lab start ${start}`, ...commands]) build.run(line);
        rows.push(...(await withApp(build, 'cka-lab open', (terminal) => measure(terminal, name))));
      } finally {
        build.remove();
      }
    }
  return rows;
}
