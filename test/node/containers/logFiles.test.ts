// Tests the log files that nginx and the container runtime open when a container starts.
import { expect, it } from 'vitest';
import { User } from '../../damage/user.ts';

function runNginx(name: string, mountPath: string, script?: string, initScript?: string): string {
  const container = (id: string, text?: string) => ({
    name: id,
    image: 'nginx',
    volumeMounts: [{ name: 'logs', mountPath }],
    command: text && ['sh', '-c', text],
  });
  const spec = {
    volumes: [{ name: 'logs', emptyDir: {} }],
    containers: [container(name, script)],
    initContainers: initScript && [container('init', initScript)],
  };
  return `kubectl run ${name} --image=nginx --restart=Never --overrides='${JSON.stringify({ spec })}' >/dev/null`;
}

it('nginx exits if the directory of a log is missing', () => {
  const serve = 'nginx -g "daemon off;"';
  const script = [
    runNginx('hidden', '/var/log'),
    runNginx('shared', '/var/log/nginx'),
    runNginx('created', '/var/log', `mkdir /var/log/nginx; ${serve}`),
    runNginx('prepared', '/var/log', undefined, 'mkdir /var/log/nginx'),
    runNginx('custom', '/data', `echo "access_log /logs/web.log;" > /etc/nginx/conf.d/log.conf; ${serve}`),
    "sleep 40; kubectl get pods --no-headers | awk '{print $1, $3}'",
    "for pod in hidden custom; do kubectl logs $pod | grep '^nginx:'; done",
  ];
  expect(new User().output(script.join('\n'))).toMatchInlineSnapshot(`
    "created Running
    custom Error
    hidden Error
    prepared Running
    shared Running
    nginx: [alert] could not open error log file: open() "/var/log/nginx/error.log" failed (2: No such file or directory)
    nginx: [emerg] open() "/logs/web.log" failed (2: No such file or directory)
    "
  `);
});

it('a container that cannot start has an empty log', () => {
  const script = `kubectl run typo --image=nginx --restart=Never --overrides='{"spec":{"nodeName":"controlplane"}}' --command -- ngnix
    sleep 30; crictl logs $(crictl ps -aq --name typo) 2>&1; echo $?`;
  expect(new User().output(script)).toBe('pod/typo created\n0\n');
});
