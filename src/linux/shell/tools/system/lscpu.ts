// lscpu: describes a host's CPUs from /proc/cpuinfo.
import { defineSyncTool } from '../tool.ts';

/** Formats a CPU list: `0`, `0,1` or `0-3`. */
const formatCpuList = (count: number): string =>
  count > 2 ? `0-${count - 1}` : Array.from({ length: count }, (_, i) => i).join(',');

/** Formats KiB, such as `35.8 MiB`. */
const formatCacheSize = (kib: number): string =>
  kib < 1024 ? `${kib} KiB` : `${String(Number((kib / 1024).toFixed(1)))} MiB`;

export const lscpu = defineSyncTool(['J|json', 'B|bytes'], (call, options) => {
  const processors = call.shell.readFile('/proc/cpuinfo').trim().split('\n\n');
  const known = new Map(
    (processors[0] ?? '').split('\n').map((line) => {
      const [name, value] = line.split(/\s*: ?/, 2);
      return [name, value];
    }),
  );
  const of = (name: string): string => known.get(name) ?? '';
  const count = processors.length;
  const cores = Number(of('cpu cores') || 1);
  const isVirtual = of('flags').split(' ').includes('hypervisor');
  const rows: (readonly [name: string, value: string])[] = [
    ['Architecture', 'x86_64'],
    ['  CPU op-mode(s)', '32-bit, 64-bit'],
    ['  Address sizes', of('address sizes')],
    ['  Byte Order', 'Little Endian'],
    ['CPU(s)', String(count)],
    ['  On-line CPU(s) list', formatCpuList(count)],
    ['Vendor ID', of('vendor_id')],
    ['  Model name', of('model name')],
    ['    CPU family', of('cpu family')],
    ['    Model', of('model')],
    ['    Thread(s) per core', String(Number(of('siblings') || 1) / cores)],
    ['    Core(s) per socket', String(cores)],
    ['    Socket(s)', String(Math.max(1, count / Number(of('siblings') || 1)))],
    ['    Stepping', of('stepping')],
    ['    BogoMIPS', of('bogomips')],
    ['    Flags', of('flags')],
  ];
  const kib = Number.parseInt(of('cache size'), 10);
  const more: typeof rows = [
    ...(isVirtual
      ? ([
          ['Virtualization features', ''],
          ['  Hypervisor vendor', 'KVM'],
          ['  Virtualization type', 'full'],
        ] as const)
      : []),
    ...(kib > 0
      ? ([
          ['Caches (sum of all)', ''],
          ['  L3', `${options.has('B') ? kib * 1024 : formatCacheSize(kib)} (1 instance)`],
        ] as const)
      : []),
    ['NUMA', ''],
    ['  NUMA node(s)', '1'],
    ['  NUMA node0 CPU(s)', formatCpuList(count)],
  ];
  const shown = [...rows.filter(([, value]) => value !== ''), ...more];
  const width = Math.max(...shown.map(([name]) => name.length)) + 2;
  if (options.has('J'))
    call.out.push(
      `${JSON.stringify({ lscpu: shown.map(([name, data]) => ({ field: `${name.trim()}:`, data: data === '' ? null : data })) }, undefined, 3)}\n`,
    );
  else call.out.push(shown.map(([name, value]) => `${`${name}:`.padEnd(width)}${value}\n`).join(''));

  return 0;
});
