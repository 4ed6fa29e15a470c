// Third-party images that serve a single static page.
import type { Image, ImageRepository } from './image.ts';
import { defineServerImage, foregroundNginx } from './server.ts';

const defineStaticSite = (
  name: string,
  title: string,
  port = 80,
  tags: ImageRepository['tags'] = /^(latest|v?[1-3](\.\d+)*)$/,
): Image =>
  defineServerImage({
    repositories: { [name]: { tags, megabytes: 50 } },
    system: 'debian',
    bash: true,
    ...foregroundNginx,
    ports: [port],
    idle: [0.4, 3.4],
    answer: () =>
      `<!DOCTYPE html>\n<html>\n<head>\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n</body>\n</html>\n`,
  });

export const webpage = defineStaticSite('ajeetraina/webpage', 'Hello');
export const hellowhale = defineStaticSite('ajeetraina/hellowhale', 'Hello Whale');
export const todo = defineStaticSite('ajeetraina/todo', 'Todo App', 3000);
export const nginxForK8s = defineStaticSite('chadmcrowell/nginx-for-k8s', 'Welcome to nginx!');
export const helloWorldJava = defineStaticSite('chadmcrowell/hello-world-java', 'Hello World', 8080);
export const apacheOfBitnami = defineStaticSite('bitnami/apache', 'It works!', 8080, /^latest$/);
export const tutumHello = defineStaticSite('tutum/hello-world', 'Hello world!');
export const dockercloudHello = defineStaticSite('dockercloud/hello-world', 'Hello world!');
export const rancherHello = defineStaticSite('rancher/hello-world', 'Hello World', 80, /^(latest|v0\.1\.\d)$/);
export const karthequianHello = defineStaticSite(
  'karthequian/helloworld',
  'My awesome app',
  80,
  /^(latest|black|blue|lionsgate|green)$/,
);
export const crccheckHello = defineStaticSite('crccheck/hello-world', 'Hello World', 8000, /^latest$/);
export const trainingWebapp = defineStaticSite('training/webapp', 'Hello world!', 5000, /^latest$/);
