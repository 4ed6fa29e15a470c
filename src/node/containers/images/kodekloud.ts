// Sample applications of the KodeKloud course: an event simulator, a shop and a page backed by a database.
import { imageTagOf } from '#lib/formats/imageReference.ts';
import type { ContainerStartContext, FileChange, ProgramLogLine } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { canConnectTo } from './connections.ts';
import type { Image, ProgramFactory } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatDateTimeMs } from './timestamps.ts';

const userActions = ['logged in', 'logged out', 'is viewing page1', 'is viewing page2', 'is viewing page3'];

/** Returns the log lines for one second. A login fails every fifth second, and an order every eighth. */
function eventAt(since: number, second: number): ProgramLogLine[] {
  const at = since + second * 1000;
  const user = `USER${1 + ((second * 7) % 4)}`;
  const line = (level: string, text: string): ProgramLogLine => ({
    at,
    text: `[${formatDateTimeMs(at).replace('.', ',')}] ${level} in event-simulator: ${text}`,
    stream: 'stdout',
  });
  return [
    ...(second % 5 === 0
      ? [line('WARNING', 'USER5 Failed to Login as the account is locked due to MANY FAILED ATTEMPTS.')]
      : []),
    ...(second % 8 === 0 ? [line('WARNING', 'USER7 Order failed as the item is OUT OF STOCK.')] : []),
    line('INFO', `${user} ${userActions[(second * 3) % userActions.length]}`),
  ];
}

const logFile = '/log/app.log';
/** The file starts again after this time, as if it were rotated, so that its size is limited. */
const rotationSeconds = 3 * 3600;
/** Earlier seconds are written together, because a reader compares the whole file after each write. */
const separateSeconds = 300;

function listLogWrites(start: ContainerStartContext, initial: string, until: number): FileChange[] {
  const last = Math.floor((until - start.at) / 1000);
  const first = last - (last % rotationSeconds);
  const writes: FileChange[] = [{ at: start.at + 1, path: logFile, text: initial }];

  let text = first === 0 ? initial : '';
  for (let second = first + 1; second <= last; second++) {
    for (const line of eventAt(start.at, second)) text += `${line.text}\n`;
    if (second > last - separateSeconds) writes.push({ at: start.at + second * 1000, path: logFile, text });
  }
  return writes.filter(({ at }) => at <= until);
}

const simulate: ProgramFactory = (start) => {
  const program = createServingProgram(start, { ports: [] });
  if (start.env.LOG_HANDLERS === 'file') {
    const initial = start.file(logFile) ?? '';
    return { ...program, changes: (until) => listLogWrites(start, initial, until) };
  }

  const countSeconds = (until: number): number => Math.max(0, Math.floor((until - start.at) / 1000));
  return {
    ...program,
    logs: (until) => Array.from({ length: countSeconds(until) }, (_, i) => eventAt(start.at, i + 1)).flat(),
  };
};

export const eventSimulator: Image = {
  repositories: { 'kodekloud/event-simulator': { tags: /^latest$/, megabytes: 30 } },
  system: 'alpine',
  entrypoint: ['python', 'event-simulator.py'],
  programs: { python: simulate },
  idle: [0.5, 9],
};

export const ecommerce = defineServerImage({
  repositories: { 'kodekloud/ecommerce': { tags: /^(404|apparels|cart|food|pay|video|wear)$/, megabytes: 31 } },
  system: 'alpine',
  program: 'python',
  command: ['app.py'],
  ports: [8080],
  idle: [0.3, 20],
  answer: ({ start }) =>
    `<!doctype html>\n<title>Hello from Flask</title>\n<body>\n  <h1>${imageTagOf(start.image)}</h1>\n</body>\n`,
});

export const webappMysql = defineServerImage({
  repositories: {
    'kodekloud/simple-webapp-mysql': { tags: /^latest$/, megabytes: 36 },
    'mmumshad/simple-webapp-mysql': { tags: /^latest$/, megabytes: 36 },
  },
  system: 'alpine',
  program: 'python',
  command: ['app.py'],
  ports: [8080],
  idle: [0.3, 22],
  answer({ start, at }) {
    const {
      DB_Host: host = 'mysql',
      DB_Database = 'Not Set',
      DB_User = 'Not Set',
      DB_Password = 'Not Set',
    } = start.env;
    const isDatabaseReachable = canConnectTo(start, host, 3306, at);
    const details = `Environment Variables: DB_Host=${start.env.DB_Host ?? 'Not Set'}; DB_Database=${DB_Database}; DB_User=${DB_User}; DB_Password=${DB_Password};`;
    const reason = isDatabaseReachable ? '' : ` 2003: Can't connect to MySQL server on '${host}:3306'`;
    return `<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ${isDatabaseReachable ? '#39b54b' : '#ff3f3f'};">\n  <h1>${isDatabaseReachable ? 'SUCCESS' : 'Failed connecting to the MySQL database.'}</h1>\n  <p>${details}${reason}</p>\n  <p>From ${start.hostname}!</p>\n</body>\n`;
  },
});

/** Rolls a die and exits with 0 only on a six. */
export const throwDice: Image = {
  repositories: { 'kodekloud/throw-dice': { tags: /^latest$/, megabytes: 2 } },
  system: 'alpine',
  command: ['/bin/sh', '-c', 'throw-dice'],
  programs: {
    'throw-dice': (start) => {
      const thrown = 1 + (Math.floor(start.at / 1000) % 6);
      return {
        ending: { at: start.at + 20, code: thrown === 6 ? 0 : 1 },
        stopsIn: 0,
        stopCode: 0,
        logs: (until) => (until < start.at + 10 ? [] : [{ at: start.at + 10, text: String(thrown), stream: 'stdout' }]),
        ports: [],
      };
    },
  },
};
