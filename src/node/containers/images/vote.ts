// Docker's example voting application (cats versus dogs).
import { connectToHost } from './connections.ts';
import type { Image } from './image.ts';
import { createServerProgram, defineServerImage } from './server.ts';

const tags = /^(latest|before|after)$/;
const page = (title: string, text: string): string =>
  `<!DOCTYPE html>\n<html>\n  <head>\n    <title>${title}</title>\n  </head>\n  <body>\n    <h3>${text}</h3>\n  </body>\n</html>\n`;

export const vote = defineServerImage({
  repositories: {
    'dockersamples/examplevotingapp_vote': { tags, megabytes: 50 },
    'kodekloud/examplevotingapp_vote': { tags: /^v1$/, megabytes: 50 },
    'elkakimmie/voting_app': { tags, megabytes: 50 },
  },
  system: 'debian',
  bash: true,
  program: 'gunicorn',
  entrypoint: [],
  command: ['gunicorn', 'app:app', '-b', '0.0.0.0:80'],
  ports: [80],
  idle: [1, 40],
  answer: ({ start }) => page('Cats vs Dogs!', `Cats vs Dogs! Processed by container ID ${start.hostname}`),
});

export const voteResult = defineServerImage({
  repositories: {
    'dockersamples/examplevotingapp_result': { tags, megabytes: 80 },
    'kodekloud/examplevotingapp_result': { tags: /^v1$/, megabytes: 80 },
    'elkakimmie/voting_app_result': { tags, megabytes: 80 },
  },
  system: 'debian',
  bash: true,
  program: 'node',
  command: ['server.js'],
  ports: [80],
  idle: [1, 34],
  answer: () => page('Cats vs Dogs -- Result', 'No votes yet'),
});

/** The worker needs both its database and Redis before it can process votes. */
export const voteWorker: Image = {
  repositories: {
    'dockersamples/examplevotingapp_worker': { tags, megabytes: 80 },
    'kodekloud/examplevotingapp_worker': { tags: /^v1$/, megabytes: 80 },
    'elkakimmie/voting_app_worker': { tags, megabytes: 80 },
  },
  system: 'debian',
  bash: true,
  entrypoint: ['dotnet', 'Worker.dll'],
  programs: {
    dotnet(start) {
      const [db, redis] = [
        connectToHost(start, 'db', 5432, start.at),
        connectToHost(start, 'redis', 6379, start.at),
      ].map(({ outcome }) => outcome === 'open');
      return createServerProgram({
        log: () => [
          ...(db ? ['Connected to db'] : [{ text: 'Waiting for db', stream: 'stderr' as const }]),
          ...(db && redis ? ['Found redis at redis', 'Connecting to redis'] : []),
        ],
      })(start);
    },
  },
  idle: [1, 28],
};
