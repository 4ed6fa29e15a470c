// The cert-manager images: the controller, the CA injector and the webhook.
import { releaseTags } from './image.ts';
import { defineServerImage } from './server.ts';
import { formatKlogPrefix } from './timestamps.ts';

const componentImage = (name: string, port: number) =>
  defineServerImage({
    repositories: { [`quay.io/jetstack/cert-manager-${name}`]: { tags: releaseTags, megabytes: 19 } },
    program: `/app/cmd/${name}/${name}`,
    user: 1000,
    ports: [port],
    shippedFlags: /^((cluster-resource|leader-election)-namespace|secure-port)$/,
    idle: [1, 24],
    ...(name === 'controller' ? { component: 'cert-manager' } : {}),
    log: ({ at }) => [
      {
        text: `${formatKlogPrefix(at + 100, `${name}.go:57`)} "starting cert-manager ${name}" logger="cert-manager.${name}"`,
        stream: 'stderr',
      },
    ],
    answer: () => 'ok',
  });

export const certManagerController = componentImage('controller', 9402);
export const certManagerInjector = componentImage('cainjector', 9402);
export const certManagerWebhook = componentImage('webhook', 10250);
