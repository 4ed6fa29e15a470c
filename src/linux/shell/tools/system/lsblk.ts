// lsblk: lists a host's disks and partitions from /proc/partitions.
import { getOwn } from '#lib/json.ts';
import { seededUuid } from '#lib/sim/index.ts';
import type { MountEntry } from '../../../host/index.ts';
import type { CommandCall } from '../../machine.ts';
import { systemOf } from '../../system.ts';
import { printToolError, type ToolOptions } from '../options.ts';
import { defineSyncTool } from '../tool.ts';
import { formatUsagePercent, formatUtilLinuxSize } from './size.ts';

interface Device {
  name: string;
  /** For a partition, the name of its disk. */
  parent?: string | undefined;
  numbers: string;
  kib: number;
  /** The most recent mount comes first. */
  mounts: readonly MountEntry[];
  label: string;
  uuid: string;
}

function devicesOf({ shell }: CommandCall): Device[] {
  const read = (path: string): string => (shell.machine.files.stat(path) ? shell.machine.files.read(path) : '');
  const label = /^LABEL=(\S+)\s+\/\s/m.exec(read('/etc/fstab'))?.[1] ?? '';
  const rows = [...read('/proc/partitions').matchAll(/^ *(\d+) +(\d+) +(\d+) (\S+)$/gm)];
  const names = rows.map(([, , , , name = '']) => name);
  const mounts = systemOf({ shell }).mounts().toReversed();
  return rows.map(([, major = '', minor = '', kib, name = '']) => ({
    name,
    parent: names.find((other) => other !== name && name.startsWith(other)),
    numbers: `${major.padStart(3)}:${minor.padEnd(3)}`,
    kib: Number(kib),
    mounts: mounts.filter(({ source }) => source === `/dev/${name}`),
    label,
    uuid: seededUuid('file system', read('/etc/machine-id'), name),
  }));
}

/** A column's value for a device, and its alignment. A value has one line per mount. */
interface Column {
  of(device: Device, options: ToolOptions): string;
  isRight?: true;
}

const size = (kib: number, options: ToolOptions): string =>
  options.has('b') ? String(kib * 1024) : formatUtilLinuxSize(kib);
/** Builds a column from the device's file system. The value is empty for a device that is not mounted. */
const mountColumn =
  (of: (mounted: MountEntry, device: Device, options: ToolOptions) => string): Column['of'] =>
  (device, options) =>
    device.mounts[0] ? of(device.mounts[0], device, options) : '';

const columns: Readonly<Record<string, Column>> = {
  NAME: { of: ({ name }, options) => (options.has('p') ? `/dev/${name}` : name) },
  KNAME: { of: ({ name }) => name },
  PKNAME: { of: ({ parent = '' }) => parent },
  PATH: { of: ({ name }) => `/dev/${name}` },
  'MAJ:MIN': { of: ({ numbers }) => numbers },
  RM: { of: () => '0', isRight: true },
  RO: { of: () => '0', isRight: true },
  ROTA: { of: () => '1', isRight: true },
  SIZE: { of: ({ kib }, options) => size(kib, options), isRight: true },
  TYPE: { of: ({ parent }) => (parent === undefined ? 'disk' : 'part') },
  FSTYPE: { of: mountColumn(({ type }) => type) },
  FSVER: { of: mountColumn(() => '1.0') },
  LABEL: { of: mountColumn((_, { label }) => label) },
  UUID: { of: mountColumn((_, device) => device.uuid) },
  FSSIZE: { of: mountColumn((one, _, options) => size(one.size ?? 0, options)), isRight: true },
  FSUSED: { of: mountColumn((one, _, options) => size(one.used ?? 0, options)), isRight: true },
  FSAVAIL: { of: mountColumn((one, _, options) => size(one.available ?? 0, options)), isRight: true },
  'FSUSE%': { of: mountColumn(formatUsagePercent), isRight: true },
  MOUNTPOINT: { of: mountColumn(({ path }) => path) },
  MOUNTPOINTS: { of: ({ mounts }) => mounts.map(({ path }) => path).join('\n') },
};

const defaultColumns = {
  plain: 'NAME,MAJ:MIN,RM,SIZE,RO,TYPE,MOUNTPOINTS',
  systems: 'NAME,FSTYPE,FSVER,LABEL,UUID,FSAVAIL,FSUSE%,MOUNTPOINTS',
};

/** Selects the named devices and their partitions, or all devices. Partitions follow their disk. */
function selectDevices(options: ToolOptions, devices: readonly Device[]): Device[] {
  const isSelected = ({ name, parent }: Device): boolean =>
    options.words.length === 0 ||
    options.words.some((word) => [name, ...(options.has('d') ? [] : [parent])].includes(word.replace('/dev/', '')));
  const found = devices.filter(isSelected);
  return options.has('d') && options.words.length === 0 ? found.filter(({ parent }) => parent === undefined) : found;
}

export const lsblk = defineSyncTool(
  [
    'a|all',
    'b|bytes',
    'd|nodeps',
    'f|fs',
    'i|ascii',
    'l|list',
    'n|noheadings',
    'o|output=',
    'p|paths',
    'r|raw',
    'e|exclude=',
  ],
  (call, options) => {
    const names = (options.value('o') ?? (options.has('f') ? defaultColumns.systems : defaultColumns.plain))
      .toUpperCase()
      .split(',');
    const unknown = names.find((name) => getOwn(columns, name) === undefined);
    if (unknown !== undefined) return printToolError(call, `unknown column: ${unknown}`);

    const devices = devicesOf(call);
    const unknownDevice = options.words.find((word) => !devices.some(({ name }) => name === word.replace('/dev/', '')));
    if (unknownDevice !== undefined) return printToolError(call, `${unknownDevice}: not a block device`, 32);

    const shown = selectDevices(options, devices);
    const isTree = !options.has('l') && !options.has('r');
    const [more, last] = options.has('i') ? ['|-', '`-'] : ['├─', '└─'];
    /** Returns the tree prefix that places a partition below its disk, if the disk is listed. */
    const edge = ({ parent }: Device, i: number): string =>
      !isTree || !shown.some(({ name }) => name === parent) ? '' : shown[i + 1]?.parent === parent ? more : last;
    const rows = shown.flatMap((device, i) => {
      const cells = names.map((name) =>
        `${name === 'NAME' ? edge(device, i) : ''}${getOwn(columns, name)?.of(device, options)}`.split('\n'),
      );
      return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
        cells.map((cell) => cell[line] ?? ''),
      );
    });
    const all = options.has('n') ? rows : [names, ...rows];
    const widths = names.map((_, i) => (options.has('r') ? 0 : Math.max(...all.map((row) => row[i]?.length ?? 0))));
    const cellAt = (cell: string, i: number): string =>
      columns[names[i] as string]?.isRight
        ? cell.padStart(widths[i] as number)
        : i === names.length - 1
          ? cell
          : cell.padEnd(widths[i] as number);
    call.out.push(
      all
        .map((row) => `${row.map((cell, i) => cellAt(options.has('r') ? cell.trim() : cell, i)).join(' ')}\n`)
        .join(''),
    );

    return 0;
  },
);
