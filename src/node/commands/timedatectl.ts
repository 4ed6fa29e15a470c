// timedatectl: shows a host's time, time zone and NTP status.
import { isTimeZone } from '#lib/go/timeZoneNames.ts';
import { getOwn } from '#lib/json.ts';
import { type CommandCall, dateText, defineSyncTool, reportUnsimulated, type ToolOptions } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from './commandEnvironment.ts';
import { formatAlignedFields, printSystemdError } from './systemdOutput.ts';
import { formatSystemdTimestamp, parseSystemdTimestamp } from './systemdTime.ts';

const zones = '/usr/share/zoneinfo/';

const zoneOf = ({ files }: HostMachine): string =>
  files.stat('/etc/localtime', false)?.link?.split('/zoneinfo/')[1] ?? 'UTC';

/** Whether an NTP service is active; undefined if none is installed. */
const isNtpActive = ({ host }: HostMachine): boolean | undefined => {
  const ntpUnits = ['systemd-timesyncd', 'chrony', 'ntpsec'].flatMap((name) => host.units[name] ?? []);
  return ntpUnits.length === 0 ? undefined : ntpUnits.some(({ active }) => active === 'active');
};

function statusFields(machine: HostMachine): [string, string][] {
  const now = machine.now();
  const ntpActive = isNtpActive(machine);
  return [
    ['Local time', formatSystemdTimestamp(now)],
    ['Universal time', formatSystemdTimestamp(now)],
    ['RTC time', formatSystemdTimestamp(now).replace(/ UTC$/, '')],
    ['Time zone', `${zoneOf(machine)} (${dateText('%Z, %z', now)})`],
    ['System clock synchronized', 'yes'],
    ['NTP service', ntpActive === undefined ? 'n/a' : ntpActive ? 'active' : 'inactive'],
    ['RTC in local TZ', 'no'],
  ];
}

/** Formats the properties selected with -p, or all of them. With --value, the names are omitted. */
function show(machine: HostMachine, options: ToolOptions): string {
  const now = machine.now();
  const ntpActive = isNtpActive(machine);
  const rows = {
    Timezone: zoneOf(machine),
    LocalRTC: 'no',
    CanNTP: ntpActive === undefined ? 'no' : 'yes',
    NTP: ntpActive ? 'yes' : 'no',
    NTPSynchronized: 'yes',
    TimeUSec: formatSystemdTimestamp(now),
    RTCTimeUSec: formatSystemdTimestamp(now),
  };
  return Object.entries(rows)
    .filter(([name]) => !options.has('p') || options.values('p').includes(name))
    .map(([name, value]) => `${options.has('value') ? '' : `${name}=`}${value}\n`)
    .join('');
}

/** The set-* subcommands. All hosts share the simulated clock, so none can set its own time. */
const setVerbs: Readonly<Record<string, (call: CommandCall, machine: HostMachine, word: string) => number>> = {
  'set-timezone': (call, { files }, zone) => {
    // UTC is represented by the absence of the /etc/localtime symlink.
    const isLinked = zone !== 'UTC';
    if (isLinked && files.stat(zones + zone)?.directory !== false)
      return isTimeZone(zone)
        ? reportUnsimulated(call, `set-timezone ${zone}`, 'All hosts use UTC.')
        : printSystemdError(call, `Failed to set time zone: Invalid or not installed time zone '${zone}'`);
    if (files.stat('/etc/localtime', false)) files.remove('/etc/localtime');
    if (isLinked) files.link(`..${zones}${zone}`, '/etc/localtime');
    return 0;
  },
  'set-time': (call, machine, time) =>
    parseSystemdTimestamp(time, machine.now()) === undefined
      ? printSystemdError(call, `Failed to parse time specification '${time}': Invalid argument`)
      : reportUnsimulated(call, 'set-time', 'Use "cka-lab clock advance".'),
  'set-ntp': (call, machine, word) => {
    const isActive = isNtpActive(machine);
    if (isActive === undefined) return printSystemdError(call, 'Failed to set ntp: NTP not supported');
    return isActive === /^(1|y|yes|t|true|on)$/.test(word)
      ? 0
      : reportUnsimulated(call, 'set-ntp', 'Start or stop the time service with systemctl.');
  },
};

export const timedatectl = defineSyncTool(
  ['no-pager', 'no-ask-password', 'adjust-system-clock', 'a|all', 'p|property=', 'value'],
  (call, options) => {
    const machine = machineOf(call);
    const [verb = 'status', word] = options.words;
    const change = getOwn(setVerbs, verb);
    if (change) {
      if (word === undefined) return printSystemdError(call, 'Too few arguments.');
      if (machine.user !== 'root')
        return printSystemdError(
          call,
          `Failed to ${verb.replace('-', ' ').replace('timezone', 'time zone')}: Interactive authentication required.`,
        );
      return change(call, machine, word);
    }
    if (verb === 'status') call.out.push(formatAlignedFields(statusFields(machine)));
    else if (verb === 'show') call.out.push(show(machine, options));
    else if (verb === 'list-timezones') call.out.push('Etc/UTC\nUTC\n');
    else if (['set-local-rtc', 'timesync-status', 'show-timesync', 'ntp-servers', 'revert'].includes(verb))
      return reportUnsimulated(call, verb);
    else return printSystemdError(call, `Unknown command verb ${verb}.`);
    return 0;
  },
);
