// docker: reports the version and state of the Docker Engine. Containers and images of Docker are not simulated, so
// there are none.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { type CommandCall, type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from './commandEnvironment.ts';

const socket = 'unix:///var/run/docker.sock';

/** `5:29.1.3-1~debian.12~bookworm` is version 29.1.3. */
export function dockerVersionOf({ host: { packages = {} } }: HostMachine): string {
  return /(\d+\.\d+\.\d+)/.exec((packages['docker-ce-cli'] ?? packages['docker.io'])?.version ?? '')?.[1] ?? '';
}

function connectionError({ host, user }: HostMachine): string | undefined {
  if (host.units.docker?.active !== 'active')
    return `Cannot connect to the Docker daemon at ${socket}. Is the docker daemon running?`;
  return user === 'root' ? undefined : `permission denied while trying to connect to the docker API at ${socket}`;
}

const containerColumns = 'CONTAINER ID   IMAGE     COMMAND   CREATED   STATUS    PORTS     NAMES\n';
const imageColumns = 'REPOSITORY   TAG       IMAGE ID   CREATED   SIZE\n';

/** What a command prints before and after it connects to the daemon. Undefined if the command is not simulated. */
function outputOf({ args }: CommandCall, machine: HostMachine): { client: string; server: string } | undefined {
  const version = dockerVersionOf(machine);
  const command = args.filter((arg) => !arg.startsWith('-')).join(' ');
  const table = (columns: string): string => (args.some((arg) => /^(-a?qa?|--quiet)$/.test(arg)) ? '' : columns);
  if (/^(ps|container (ls|ps|list))$/.test(command)) return { client: '', server: table(containerColumns) };
  if (/^(images|image (ls|list))$/.test(command)) return { client: '', server: table(imageColumns) };
  if (args.length !== 1) return undefined;
  if (command === 'version')
    return {
      client: `Client:\n Version:           ${version}\n OS/Arch:           linux/amd64\n`,
      server: `\nServer:\n Engine:\n  Version:          ${version}\n  OS/Arch:          linux/amd64\n`,
    };

  const counts = ' Containers: 0\n  Running: 0\n  Paused: 0\n  Stopped: 0\n Images: 0\n';
  const settings = ` Server Version: ${version}\n Cgroup Driver: systemd\n Cgroup Version: 2\n Kernel Version: ${machine.host.facts.kernelVersion}\n Name: ${machine.hostname}\n Docker Root Dir: /var/lib/docker\n`;
  return command === 'info'
    ? { client: `Client:\n Version:    ${version}\n Context:    default\n\nServer:\n`, server: counts + settings }
    : undefined;
}

export const docker: ShellCommand = syncCommand((call) => {
  const { args, out, err, shell } = call;
  const machine = machineOf({ shell });
  if (args[0] === '--version' || args[0] === '-v') {
    const version = dockerVersionOf(machine);
    out.push(`Docker version ${version}, build ${machine.host.packages?.['docker-ce-cli'] ? 'f52814d' : '297e128'}\n`);
    return 0;
  }

  const output = outputOf(call, machine);
  const error = output
    ? connectionError(machine)
    : formatLimitNotice('this docker command', 'Use docker version, info, ps or images, or use nerdctl.').trimEnd();
  out.push((output?.client ?? '') + (error ? '' : output?.server));
  if (error) err.push(`${error}\n`);
  return error ? 1 : 0;
});
