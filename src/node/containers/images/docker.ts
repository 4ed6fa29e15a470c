// The docker image: the client, or the daemon with the `dind` tags.
import type { Image } from './image.ts';
import { createServerProgram } from './server.ts';

export const docker: Image = {
  repositories: {
    docker: {
      tags: /^(latest|dind|cli|git|\d\d(\.\d+){0,2})(-(dind|cli|git|rootless|dind-rootless))?$/,
      distributions: ['alpine'],
      megabytes: 130,
    },
  },
  system: 'alpine',
  entrypoint: ['dockerd-entrypoint.sh'],
  command: ['dockerd'],
  programs: {
    dockerd: createServerProgram({
      ports: [2375, 2376],
      startsIn: 800,
      log: () => [{ text: 'API listen on /var/run/docker.sock', stream: 'stderr' }],
      answer: () => ({ status: 404, body: '{"message":"page not found"}\n' }),
    }),
  },
  idle: [2, 60],
};
