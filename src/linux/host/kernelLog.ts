// Kernel log messages for boot and for OOM kills.
import { type Instant, seededInt } from '#lib/sim/index.ts';
import { readFile } from './files.ts';
import { appendJournalEntry } from './journal.ts';
import { getMemoryStats } from './memory.ts';
import type { ContainerRun } from './podState.ts';
import { processesOf } from './processes.ts';
import { cgroupOf } from './processFiles.ts';
import type { HostState } from './state.ts';
import { uidOf } from './users.ts';

/** Logs several lines as one journal entry. A line may start with a priority prefix such as `<4>`, as in /dev/kmsg. */
const logKernelLines = (host: HostState, at: Instant, lines: readonly string[]): void =>
  appendJournalEntry(host, at, { from: 'kernel', text: lines.join('\n') });

/** Formats a size with three significant digits: `26.8 GB/25.0 GiB`. */
function formatDiskSize(bytes: number): string {
  const text = (power: number, names: readonly string[]): string => {
    const unit = Math.floor(Math.log(bytes) / Math.log(power));
    return `${(bytes / power ** unit).toPrecision(3)} ${names[unit]}`;
  };
  return `${text(1000, ['B', 'kB', 'MB', 'GB', 'TB'])}/${text(1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB'])}`;
}

export function logKernelBoot(host: HostState, now: Instant): void {
  const { facts } = host;
  const { total, free } = getMemoryStats(host);
  const read = (name: string): string => (readFile(host, `/proc/${name}`) ?? '').trim();
  const processors = read('cpuinfo');
  const processor = (name: string): string => new RegExp(`^${name}\\s*: (.*)$`, 'm').exec(processors)?.[1] ?? '';
  const hex = (name: string): string => `0x${Number(processor(name)).toString(16)}`;
  const cores = Number(facts.cpu);
  const disk = Number(/(\d+) vda$/m.exec(read('partitions'))?.[1]);
  logKernelLines(host, now, [
    `<5>${read('version')}`,
    `Command line: ${read('cmdline')}`,
    'Hypervisor detected: KVM',
    `tsc: Detected ${processor('cpu MHz')} MHz processor`,
    `Memory: ${free}K/${total}K available`,
    `smpboot: CPU0: ${processor('model name')} (family: ${hex('cpu family')}, model: ${hex('model')}, stepping: ${hex('stepping')})`,
    `smp: Brought up 1 node, ${cores} CPU${cores === 1 ? '' : 's'}`,
    `<5>virtio_blk virtio1: [vda] ${disk * 2} 512-byte logical blocks (${formatDiskSize(disk * 1024)})`,
    ' vda: vda1',
    'EXT4-fs (vda1): mounted filesystem with ordered data mode. Quota mode: none.',
  ]);
}

/** Converts KiB to 4 KiB pages. */
const pages = (kib: number): number => Math.ceil(kib / 4);

/**
 * Logs the OOM kill of a container that reached its memory limit. All its processes are killed, because the kubelet
 * sets memory.oom.group since v1.28.
 */
export function logOomKill(host: HostState, run: ContainerRun, at: Instant): void {
  const { memory = 0, oomScoreAdj: score = 0 } = run.config?.resources ?? {};
  const own = processesOf(host, at - 1);
  const first = own.find((process) => process.run?.id === run.id);
  if (!first) return;

  const group = cgroupOf(host, first);
  const limit = Math.floor(memory / 1024);
  const victims = [first, ...own.filter(({ ppid }) => ppid === first.pid)].map(({ pid, comm, user }, i) => {
    const resident = i === 0 ? limit - 1_000 - seededInt(600, 'resident', run.id) : 1_200;
    return {
      pid,
      comm,
      uid: uidOf(host, user),
      virtual: resident + 3_804,
      resident,
      tables: 4 * Math.ceil(resident / 2_048) + 44,
    };
  });
  const [{ pid, comm, uid }] = victims as [(typeof victims)[number]];
  const ends = victims.map(
    (one) =>
      `<3>Memory cgroup out of memory: Killed process ${one.pid} (${one.comm}) total-vm:${one.virtual}kB, anon-rss:${one.resident}kB, file-rss:0kB, shmem-rss:0kB, UID:${one.uid} pgtables:${one.tables}kB oom_score_adj:${score}`,
  );
  const row = (one: (typeof victims)[number]): string =>
    `[${String(one.pid).padStart(7)}] ${String(one.uid).padStart(5)} ${String(one.pid).padStart(5)} ${String(pages(one.virtual)).padStart(8)} ${String(pages(one.resident)).padStart(8)} ${String(one.tables * 1024).padStart(8)} ${'0'.padStart(8)}         ${String(score).padStart(5)} ${one.comm}`;
  logKernelLines(host, at, [
    `<4>${comm} invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=${score}`,
    `memory: usage ${limit}kB, limit ${limit}kB, failcnt ${20 + seededInt(60, 'failures', run.id)}`,
    'swap: usage 0kB, limit 0kB, failcnt 0',
    'Tasks state (memory values in pages):',
    '[  pid  ]   uid  tgid total_vm      rss pgtables_bytes swapents oom_score_adj name',
    ...victims.map(row),
    `oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=${group.split('/').at(-1)},mems_allowed=0,oom_memcg=${group},task_memcg=${group},task=${comm},pid=${pid},uid=${uid}`,
    ...ends.slice(0, 1),
    `Tasks in ${group} are going to be killed due to memory.oom.group set`,
    ...ends,
  ]);
}
