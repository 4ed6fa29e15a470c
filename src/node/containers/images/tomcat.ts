// The Tomcat image, with no application deployed.
import { missingFromDebianSlim, resolveImageVersion } from './image.ts';
import { defineServerImage } from './server.ts';

const versions = ['11.0.14', '10.1.49', '9.0.112', '8.5.100', '7.0.109'];

export const tomcat = defineServerImage({
  repositories: {
    tomcat: { tags: /^(latest|[789]|1[0-2])(\.\d+){0,2}(-[a-z0-9-]+)?$/, megabytes: 205 },
    'lerndevops/tomcat': { tags: /^(latest|[789](\.\d)*)$/, megabytes: 205 },
    'resouer/mytomcat': { tags: /^(latest|7\.0)$/, megabytes: 140 },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  has: ['curl'],
  program: 'catalina.sh',
  entrypoint: [],
  command: ['catalina.sh', 'run'],
  directory: '/usr/local/tomcat',
  ports: [8080],
  startsIn: 1200,
  idle: [2, 110],
  log: ({ image }) => [
    {
      text: `INFO [main] org.apache.catalina.startup.Catalina.start Server startup in [412] milliseconds (Apache Tomcat/${resolveImageVersion(image, versions)})`,
      stream: 'stderr',
    },
  ],
  answer: ({ start }) => ({
    status: 404,
    body: `<!doctype html><html lang="en"><head><title>HTTP Status 404 – Not Found</title></head><body><h1>HTTP Status 404 – Not Found</h1><hr class="line" /><p><b>Type</b> Status Report</p><p><b>Description</b> The origin server did not find a current representation for the target resource or is not willing to disclose that one exists.</p><hr class="line" /><h3>Apache Tomcat/${resolveImageVersion(start.image, versions)}</h3></body></html>`,
  }),
});
