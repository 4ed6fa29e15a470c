// hostnamectl: shows the hostname and system information.
import { readFile } from '#linux/host/index.ts';
import { type CommandCall, defineSyncTool, reportUnsimulated, type ToolOptions } from '#linux/shell/index.ts';
import { machineOf } from './commandEnvironment.ts';
import { formatAlignedFields, printSystemdError } from './systemdOutput.ts';

function formatStatus({ shell, env }: CommandCall): string {
  const { host } = machineOf({ shell });
  const { facts } = host;
  const staticHostname = (readFile(host, '/etc/hostname') ?? '').trim();
  const system = /^PRETTY_NAME="?([^"\n]*)/m.exec(
    readFile(host, '/etc/os-release') ?? readFile(host, '/usr/lib/os-release') ?? '',
  )?.[1];
  const glyph = ['dumb', 'linux'].includes(env.TERM ?? '') ? '' : ' 🖴';
  return formatAlignedFields([
    ['Static hostname', staticHostname === '' ? '(unset)' : staticHostname],
    ...(staticHostname === host.name ? [] : [['Transient hostname', host.name] as const]),
    ['Icon name', 'computer-vm'],
    ['Chassis', `vm${glyph}`],
    ['Machine ID', facts.machineID],
    ['Boot ID', facts.bootID.replaceAll('-', '')],
    ['Virtualization', 'kvm'],
    ...(system === undefined ? [] : [['Operating System', system] as const]),
    ['Kernel', `Linux ${facts.kernelVersion}`],
    ['Architecture', 'x86-64'],
  ]);
}

/**
 * Only /etc/hostname can be changed, because the cluster and the simulation identify a host by its running hostname.
 */
function setHostname(call: CommandCall, name: string, options: ToolOptions): number {
  const machine = machineOf(call);
  if (machine.user !== 'root')
    return printSystemdError(call, 'Could not set hostname: Interactive authentication required.');
  if (!/^[a-z\d]([a-z\d.-]{0,62}[a-z\d])?$/i.test(name))
    return printSystemdError(call, `Could not set static hostname: Invalid static hostname '${name}'`);
  if (name !== machine.hostname && !options.has('static'))
    return reportUnsimulated(call, 'hostname NAME', 'Add --static to change only /etc/hostname.');
  machine.files.write('/etc/hostname', `${name}\n`);
  return 0;
}

export const hostnamectl = defineSyncTool(['static', 'transient', 'pretty', 'no-ask-password'], (call, options) => {
  const { out, shell } = call;
  const [verb = 'status', name] = options.words;
  const printResult = (shown: string): number => {
    out.push(shown);
    return 0;
  };
  if (verb === 'status' && ['static', 'transient', 'pretty'].some((one) => options.has(one)))
    return printResult(options.has('pretty') ? '\n' : `${shell.machine.hostname}\n`);
  if (verb === 'status') return printResult(formatStatus(call));
  if (/^(set-)?(icon-name|chassis|deployment|location)$/.test(verb)) return reportUnsimulated(call, verb);
  if (verb !== 'hostname' && verb !== 'set-hostname') return printSystemdError(call, `Unknown command verb ${verb}.`);
  if (name !== undefined) return setHostname(call, name, options);

  return verb === 'hostname'
    ? printResult(`${shell.machine.hostname}\n`)
    : printSystemdError(call, 'Too few arguments.');
});
