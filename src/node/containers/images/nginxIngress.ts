// The image of F5's NGINX Ingress Controller. It reads no Ingresses, so its default server answers every request.
import { defineServerImage } from './server.ts';

export const nginxIngress = defineServerImage({
  repositories: { 'nginx/nginx-ingress': { tags: /^(latest|edge|\d+\.\d+\.\d+(-alpine|-ubi)?)$/, megabytes: 95 } },
  program: '/nginx-ingress',
  user: 101,
  ports: [80],
  answer: () => ({
    status: 404,
    body: '<html>\r\n<head><title>404 Not Found</title></head>\r\n<body>\r\n<center><h1>404 Not Found</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n',
  }),
});
