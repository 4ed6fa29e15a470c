// Sample images from the book Kubernetes in Action.
import { dateText } from '#linux/shell/index.ts';
import type { ProgramLogLine } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import type { Image, ProgramFactory } from './image.ts';
import { defineServerImage } from './server.ts';

const fortunes = [
  'Today is a good day for a change of plan.',
  'You will be surprised by a loud noise.',
  'A visit to a fresh place will bring strange work.',
  'Your lucky number is 3552664958674928.',
  'Beware of low-flying butterflies.',
];

/** Formats a time like `date` in the C locale. */
const date = (at: number): string => dateText('%a %b %e %H:%M:%S UTC %Y', at);

/** Writes a fortune for a web server in the same Pod, every ten seconds or at the configured interval. */
const runFortuneLoop: ProgramFactory = (start) => {
  const every = Number(start.env.INTERVAL ?? start.argv.at(-1)?.match(/^\d+$/)?.[0] ?? 10) * 1000;
  const upTo = (until: number): number[] =>
    Array.from({ length: Math.max(0, Math.floor((until - start.at) / every) + 1) }, (_, i) => start.at + i * every);
  return {
    ...createServingProgram(start, { ports: [] }),
    logs: (until) => [
      {
        at: start.at,
        text: `Configured to generate new fortune every ${every / 1000} seconds`,
        stream: 'stdout' as const,
      },
      ...upTo(until).map(
        (at): ProgramLogLine => ({
          at,
          text: `${date(at)} Writing fortune to /var/htdocs/index.html`,
          stream: 'stdout',
        }),
      ),
    ],
    changes: (until) =>
      upTo(until).map((at, i) => ({ at, path: '/var/htdocs/index.html', text: `${fortunes[i % fortunes.length]}\n` })),
    next: (at) => start.at + (Math.floor((at - start.at) / every) + 1) * every,
  };
};

export const fortune: Image = {
  repositories: { 'luksa/fortune': { tags: /^(latest|args|env)$/, megabytes: 52 } },
  system: 'debian',
  bash: true,
  entrypoint: ['/bin/fortuneloop.sh'],
  programs: { '/bin/fortuneloop.sh': runFortuneLoop, 'fortuneloop.sh': runFortuneLoop },
  idle: [0.1, 1.2],
};

/** Runs for two minutes and exits. */
const runBatchJob: ProgramFactory = (start) => {
  const ends = start.at + 120_000;
  const line = (at: number, text: string): ProgramLogLine => ({ at, text: `${date(at)} ${text}`, stream: 'stdout' });
  const lines = [line(start.at, 'Batch job starting'), line(ends, 'Finished succesfully')];
  return {
    ending: { at: ends, code: 0 },
    stopsIn: 'never',
    stopCode: 143,
    logs: (until) => lines.filter(({ at }) => at <= until),
    ports: [],
  };
};

export const batchJob: Image = {
  repositories: { 'luksa/batch-job': { tags: /^latest$/, megabytes: 2 } },
  system: 'busybox',
  entrypoint: ['/main.sh'],
  programs: { '/main.sh': runBatchJob },
};

/** Healthy for the first 50 seconds (standing in for the real image's five requests), then responds with 500. */
export const kubiaUnhealthy = defineServerImage({
  repositories: { 'luksa/kubia-unhealthy': { tags: /^latest$/, megabytes: 262 } },
  system: 'debian',
  bash: true,
  program: 'node',
  command: ['app.js'],
  ports: [8080],
  idle: [0.3, 22],
  answer: ({ start, at }) =>
    at - start.at < 50_000
      ? `You've hit ${start.hostname}\n`
      : { status: 500, body: "I'm not well. Please restart me!\n" },
});
