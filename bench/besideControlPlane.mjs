// Runs inside test/controlPlane/start.sh, with a checkout and the time of that start as arguments. Times the same commands
// in turns with the real kubectl, with ours as a process, and in a running simulated shell. Prints the rows as JSON.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Build, median } from './build.mjs';

const [checkout, startedAt] = process.argv.slice(2);
const realStartTime = Date.now() - Number(startedAt);
const { CONTROL_PLANE_DIRECTORY, KUBECONFIG } = process.env;
if (!CONTROL_PLANE_DIRECTORY) throw new Error('Run `npm run bench -- control-plane` instead.');

/** The first run of each command is not counted. */
const runs = 8;
const commands = {
  'get pods': () => 'get pods',
  'get pods -o yaml': () => 'get pods -o yaml',
  describe: () => 'describe deployment base',
  explain: () => 'explain deployment.spec.strategy',
  'create --dry-run': () => 'create deployment x --image=nginx --dry-run=client -o yaml',
  'create namespace': (run) => `create namespace space-${run}`,
  'create deployment': (run) => `create deployment web --image=nginx --replicas=3 -n space-${run}`,
  'apply 50 objects': (run) => `apply -f maps.json -n space-${run}`,
};
const configMaps = Array.from({ length: 50 }, (_, i) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `map-${i}` }, data: { key: `${i}` } }),
).join('');

function openShell(build) {
  const args = build.argumentsFor('cka-lab shell --simulated');
  const child = spawn(process.execPath, args, {
    cwd: build.directory,
    env: build.env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const output = createInterface({ input: child.stdout })[Symbol.asyncIterator]();

  return {
    /** Returns the milliseconds until the line's output has arrived. */
    async type(line) {
      const start = performance.now();
      child.stdin.write(`${line}; echo "END $?"\n`);
      for (;;) {
        const { value, done } = await output.next();
        if (done || /^END [1-9]/.test(value)) throw new Error(`failed in the simulated shell: ${line}`);
        if (value === 'END 0') return performance.now() - start;
      }
    },
    close() {
      child.stdin.end();
      return exited;
    },
  };
}

const toRow = (label, wall, real, aim) => ({ label, value: (100 * wall) / real, unit: '%', wall, aim });

async function compareCommands(build, shell) {
  const measure = async (line) => ({
    real: build.spawn('kubectl', [`--kubeconfig=${KUBECONFIG}`, ...line.split(' ')]).wall,
    alone: build.run(`kubectl ${line}`).wall,
    inShell: await shell.type(`kubectl ${line}`),
  });
  writeFileSync(join(build.directory, 'maps.json'), configMaps);
  await shell.type(`echo '${configMaps}' > maps.json`);
  await measure('create deployment base --image=nginx --replicas=10');

  const rows = [];
  for (const [name, lineOf] of Object.entries(commands)) {
    const samples = [];
    for (let run = 0; run < runs; run++) samples.push(await measure(lineOf(run)));
    const timeOf = (side) => median(samples.slice(1).map((sample) => sample[side]));
    rows.push(
      toRow(`${name}, simulated shell : real`, timeOf('inShell'), timeOf('real'), 50),
      toRow(`${name}, own process : real`, timeOf('alone'), timeOf('real'), 100),
    );
  }
  return rows;
}

const builds = [new Build(checkout), new Build(checkout), new Build(checkout)];
const shell = openShell(builds[1]);
try {
  const rows = await compareCommands(builds[0], shell);
  const { wall } = builds[2].run('cka-lab start st-default-class');
  console.log(JSON.stringify([...rows, toRow('start a lab : start the control plane', wall, realStartTime, 10)]));
} finally {
  await shell.close();
  for (const build of builds) build.remove();
}
