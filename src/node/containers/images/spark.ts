// The Spark image of the former Kubernetes example, with a master that workers connect to.
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatGoLogTime } from './timestamps.ts';

const formatLogLine = (at: number, text: string) => ({
  text: `${formatGoLogTime(at).slice(2)} INFO ${text}`,
  stream: 'stderr' as const,
});
const page = (title: string): string =>
  `<!DOCTYPE html><html>\n      <head>\n        <title>${title}</title>\n      </head>\n</html>\n`;

export const spark = defineServerImage({
  repositories: { 'registry.k8s.io/spark': { tags: /^(latest|1\.5\.[12]_v[1-4])$/, megabytes: 640 } },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: '/start-master',
  command: [],
  ports: [7077, 8080],
  mute: [7077],
  startsIn: 3000,
  idle: [4, 210],
  log: ({ at }) => [formatLogLine(at + 3000, "Utils: Successfully started service 'sparkMaster' on port 7077.")],
  answer: ({ start }) => page(`Spark Master at spark://${start.hostname}:7077`),
});
