// Images that generate CPU and memory load.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { ContainerProgram } from '../program.ts';
import type { Image, ProgramFactory } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatKlogPrefix } from './timestamps.ts';

export const stress: Image = {
  repositories: {
    'polinux/stress': { tags: /^(latest|1\.0\.4)$/, megabytes: 4 },
    'polinux/stress-ng': { tags: /^latest$/, megabytes: 9 },
    'progrium/stress': { tags: /^latest$/, megabytes: 110 },
  },
  system: 'alpine',
  command: ['stress'],
  bash: true,
  has: ['stress', 'stress-ng'],
};

/** A variant whose entrypoint is stress-ng. */
export const stressNg: Image = {
  ...stress,
  repositories: { 'alexeiled/stress-ng': { tags: /^(latest|0\.\d+\.\d+)$/, megabytes: 2 } },
  entrypoint: ['stress-ng'],
  command: [],
};

const unitMultipliers: Readonly<Record<string, number>> = {
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  Ki: 1024,
  Mi: 1_048_576,
  Gi: 1_073_741_824,
};

function parseBytes(text: string): number {
  const [, amount = '0', unit = ''] = /^([\d.]+)(\w*)$/.exec(text) ?? [];
  return Number(amount) * (unitMultipliers[unit] ?? 1);
}

/** Runs vish/stress, with flags such as `-cpus 2 -mem-total 150Mi -mem-alloc-size 10Mi -mem-alloc-sleep 1s`. */
const runVishStress: ProgramFactory = ({ argv, at, memoryLimit }): ContainerProgram => {
  const value = (name: string, fallback: string): string =>
    argv[argv.findIndex((word) => word.replace(/^--?/, '') === name) + 1 || argv.length] ?? fallback;
  const cpus = Number(value('cpus', '0'));
  const total = value('mem-total', '0');
  const chunk = value('mem-alloc-size', '4Ki');
  const sleep = value('mem-alloc-sleep', '1ms');
  const wanted = parseBytes(total);
  const pause = Number.parseFloat(sleep) * (sleep.endsWith('ms') ? 1 : 1000);
  const allocationTimeMs = (bytes: number): number => Math.round((bytes / Math.max(1, parseBytes(chunk))) * pause);
  const exceedsLimit = memoryLimit !== undefined && wanted > memoryLimit;
  const texts = [
    `Allocating "${total}" memory, in "${chunk}" chunks, with a ${sleep} sleep between allocations`,
    ...Array<string>(cpus).fill('Spawning a thread to consume CPU'),
  ];
  const lines = [
    ...texts.map((text) => ({ at: at + 10, text })),
    ...(exceedsLimit ? [] : [{ at: at + 20 + allocationTimeMs(wanted), text: `Allocated "${total}" memory` }]),
  ];
  return {
    ...(exceedsLimit ? { ending: { at: at + 20 + allocationTimeMs(memoryLimit), code: 137 }, outOfMemory: true } : {}),
    stopsIn: 0,
    stopCode: 2,
    logs: (until) =>
      lines
        .filter((line) => line.at <= until)
        .map((line) => ({
          at: line.at,
          text: `${formatKlogPrefix(line.at, 'main.go:26')} ${line.text}`,
          stream: 'stderr' as const,
        })),
    ports: [],
    usage: (now) => ({
      cpu: cpus * 1e9,
      memory:
        1_000_000 +
        Math.min(wanted, allocationTimeMs(wanted) > 0 ? (wanted * (now - at)) / allocationTimeMs(wanted) : wanted),
    }),
  };
};

export const consumer: Image = {
  repositories: { 'vish/stress': { tags: /^latest$/, megabytes: 1.3 } },
  system: 'scratch',
  entrypoint: ['/stress'],
  programs: { '/stress': runVishStress },
};

/** The end-to-end tests' resource consumer. It accepts requests for load, but does not generate any. */
export const resourceConsumer = defineServerImage({
  repositories: { 'registry.k8s.io/e2e-test-images/resource-consumer': { tags: /^1\.\d+$/, megabytes: 45 } },
  system: 'debian',
  program: '/consumer',
  has: ['stress'],
  ports: [8080],
  answer: ({ request }) =>
    request.method === 'POST'
      ? { status: 501, body: formatLimitNotice('load on request', 'Run "stress" in this container instead.') }
      : { status: 400, body: 'HTTP Post required\n' },
});
