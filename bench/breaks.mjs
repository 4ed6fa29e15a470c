// The first command after a break, in a cluster with five CronJobs, two of which fail and keep all their Jobs.
import { withApp } from './terminal.mjs';

const minute = 60_000;
const images = ['busybox', 'busybox', 'busybox', 'busybx', 'busybx'];
const prompt = 'candidate@base:~$';

/** Returns the CPU time from starting the program until the command has printed its result. */
const measureInTerminal = (build, command) =>
  withApp(build, command, async (terminal) => {
    await terminal.waitFor(prompt);
    await terminal.send('kubectl get cronjobs\r', 'LAST SCHEDULE');
    return terminal.cpuTime;
  });

const interfaces = {
  app: (build) => measureInTerminal(build, 'cka-lab sandbox'),
  shell: (build) => measureInTerminal(build, 'cka-lab shell'),
  ssh: (build) => build.run('cka-lab ssh base kubectl get cronjobs').cpu,
  kubectl: (build) => build.run('kubectl get cronjobs').cpu,
};

export async function busyBreak(build) {
  for (const [i, image] of images.entries())
    build.run(['kubectl', 'create', 'cronjob', `job-${i}`, `--image=${image}`, '--schedule=* * * * *', '--', 'date']);

  const rows = [];
  for (const [name, measure] of Object.entries(interfaces)) {
    const short = await build.after(15 * minute, measure);
    const cpu = await build.after(12 * 60 * minute, measure);
    rows.push({ label: `${name}: after 12 hours : 15 minutes`, value: cpu / short, unit: 'x', cpu, aim: 2 });
  }
  return rows;
}
