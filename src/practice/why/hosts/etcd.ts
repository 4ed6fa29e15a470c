// Explains why kube-apiserver cannot use etcd, and why an etcd member exits after it has started.

import { findEtcd } from '#cluster/profiles/etcdConnection.ts';
import { getProgramCommandLine, listRunningInstances, type RunningProgram } from '#cluster/profiles/programs.ts';
import { tryOr } from '#lib/errors.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { isTrustedBy } from '#lib/pki/certificateVerification.ts';
import { findCommandLine, findProgramByArgv, type HostState, parseArgvFlags } from '#linux/host/index.ts';
import { containerLogs } from '#node/kubelet/logs.ts';
import { staticPodsOf } from '#node/kubelet/staticPods.ts';
import { withSteps } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';
import { locateFlag, showFlag } from './apiClient.ts';
import { extractLogMessage, type HostContainer, showContainerLog } from './containers.ts';
import { locateMountedFile } from './locations.ts';

interface FileFlag {
  program: 'kube-apiserver' | 'etcd';
  running: RunningProgram;
  flag: string;
}

function explainSignature(certificate: FileFlag, authority: FileFlag): Answer {
  const [path, ca] = [certificate, authority].map(({ running, flag }) => parseArgvFlags(running.arguments).get(flag));
  const params = {
    path: path ?? '<none>',
    ca: ca ?? '<none>',
    flag: authority.flag,
    program: authority.program,
    other: certificate.flag,
    owner: certificate.program,
  };
  const { host } = authority.running;
  if (!path || !ca) {
    const { running, program, flag } = path ? authority : certificate;
    return {
      steps: [showFlag(running.host, program, flag, undefined)],
      cause: {
        text: sentence('controlPlane.needsFlag', { program, flag }),
        where: [locateFlag(running.host, program, flag)],
      },
    };
  }
  const isChecked =
    certificate.running.host === host &&
    !tryOr(() => isTrustedBy(host.files[path]?.text ?? '', host.files[ca]?.text ?? ''), false);
  // The API server's side is more likely to be wrong, because etcd's own members accept each other.
  const sides = certificate.program === 'etcd' ? [authority, certificate] : [certificate, authority];
  return {
    steps: [
      showFlag(host, authority.program, authority.flag, ca),
      isChecked
        ? step(
            sentence('controlPlane.notSigned', params),
            `sudo openssl verify -CAfile ${quoteWord(ca)} ${quoteWord(path)}`,
            /error|failed/,
            host.name,
          )
        : showFlag(certificate.running.host, certificate.program, certificate.flag, path),
    ],
    cause: {
      text: sentence('controlPlane.wrongCa', params),
      where: sides.map(({ running, program, flag }) => locateFlag(running.host, program, flag)),
    },
  };
}

function explainExpiry({ program, running, flag }: FileFlag): Answer {
  const params = { program, path: parseArgvFlags(running.arguments).get(flag) ?? '<none>' };
  const { name: host } = running.host;
  const command = `sudo openssl x509 -in ${quoteWord(params.path)} -noout -dates`;
  return {
    steps: [step(sentence('controlPlane.etcdValidity', params), command, /notAfter/, host)],
    cause: { text: sentence('controlPlane.etcdExpired', params), where: [{ host, path: params.path }] },
  };
}

function explainError(server: RunningProgram, etcd: RunningProgram, error: string): Answer {
  const ofServer = (flag: string): FileFlag => ({ program: 'kube-apiserver', running: server, flag });
  const ofEtcd = (flag: string): FileFlag => ({ program: 'etcd', running: etcd, flag });
  if (error.includes('has expired')) return explainExpiry(ofEtcd('cert-file'));
  if (error.includes('expired certificate')) return explainExpiry(ofServer('etcd-certfile'));
  if (error.includes('unknown authority')) return explainSignature(ofEtcd('cert-file'), ofServer('etcd-cafile'));
  if (/bad certificate|certificate required/.test(error))
    return explainSignature(ofServer('etcd-certfile'), ofEtcd('trusted-ca-file'));

  const servers = getProgramCommandLine<'kube-apiserver'>(server).text('etcd-servers');
  const urls = getProgramCommandLine<'etcd'>(etcd).text('listen-client-urls');
  const params = { servers: servers ?? '', urls: urls ?? '', error: error.replace(/^.*x509: /, '') };
  const where = [locateFlag(server.host, 'kube-apiserver', 'etcd-servers')];
  const steps = [showFlag(server.host, 'kube-apiserver', 'etcd-servers', servers)];
  if (error.includes('x509'))
    return {
      steps,
      cause: {
        text: sentence('controlPlane.etcdCertificate', params),
        where: [...where, locateFlag(etcd.host, 'etcd', 'cert-file')],
      },
    };

  return {
    steps: [...steps, showFlag(etcd.host, 'etcd', 'listen-client-urls', urls)],
    cause: {
      text: sentence('controlPlane.etcdAddress', params),
      where: [...where, locateFlag(etcd.host, 'etcd', 'listen-client-urls')],
    },
  };
}

const usesHostNetwork = ({ host, arguments: argv }: RunningProgram): boolean =>
  (findProgramByArgv(host, argv)?.pod?.sandbox?.ip ?? host.facts.address) === host.facts.address;

/** Returns undefined if an API server with this command line could use etcd. */
export function explainEtcdConnection(server: RunningProgram, { cluster }: WhyContext): Answer | undefined {
  const { hosts } = cluster.state;
  const { host } = server;
  const { error, etcd: connected } = findEtcd(server, hosts, cluster.now);
  const members = listRunningInstances('etcd', hosts);
  if (connected?.host.leaderless) {
    const down = hosts.find(
      (each) => each.files['/etc/kubernetes/pki/etcd/peer.crt'] && !members.some((member) => member.host === each),
    );
    return {
      steps: [showContainerLog(connected.host, 'etcd', sentence('controlPlane.noQuorum'), '')],
      next: down && { about: 'staticPod', host: down.name, name: 'etcd' },
    };
  }

  if (!error) return undefined;
  const steps = [
    showContainerLog(
      host,
      'kube-apiserver',
      sentence('controlPlane.noEtcd', { address: error.address }),
      error.address,
    ),
  ];
  const etcd = members.find((member) => member.host === host && usesHostNetwork(member));
  return etcd
    ? withSteps(steps, explainError(server, etcd, error.error))
    : { steps, next: { about: 'staticPod', host: host.name, name: 'etcd' } };
}

/** Returns undefined unless the member's last run ended with an error about its data or its cluster. */
export function explainMemberExit({ sync, container, slot, run }: HostContainer): Answer | undefined {
  const { host, pod } = sync;
  const log = slot?.run?.exit ? containerLogs(host, sync.context, pod, container.name, () => undefined) : '';
  const line = log.split('\n').findLast((text) => /"level":"(panic|fatal)"/.test(text));
  if (!run || !line) return undefined;

  const error = extractLogMessage(line);
  const steps = [showContainerLog(host, 'etcd', sentence('controlPlane.logsError', { name: 'etcd', error }), error)];
  const where = locateMountedFile(host, pod, container, parseArgvFlags(run.argv).get('data-dir') ?? '');
  return where && /database/.test(line)
    ? { steps, cause: { text: sentence('controlPlane.damagedDatabase'), where: [where] } }
    : { steps };
}

/** Returns undefined unless etcd has created a new database, although the host has another one. */
export function explainEmptyDatabase(host: HostState, { cluster, client }: WhyContext): Answer | undefined {
  if (!cluster.transport || client.find('configmaps', 'kubeadm-config', 'kube-system')) return undefined;
  const manifest = staticPodsOf(host).find(({ pod }) => pod.spec.containers[0]?.name === 'etcd');
  const [container] = manifest?.pod.spec.containers ?? [];
  const directory = parseArgvFlags(findCommandLine(host, 'etcd') ?? []).get('data-dir');
  if (!manifest || !container || directory === undefined) return undefined;

  const mounted = locateMountedFile(host, manifest.pod, container, directory);
  const used = mounted && 'path' in mounted ? mounted.path : undefined;
  const unused = Object.keys(host.files)
    .flatMap((path) => /^(.*)\/member\/snap\/db$/.exec(path)?.[1] ?? [])
    .filter((path) => path !== used);

  // If the flag names a directory that is not mounted, that is the one that was meant.
  const others = !used && unused.includes(directory) ? [directory] : unused;
  if (others.length === 0) return undefined;

  const params = { directory, used: used ?? directory, others: others.join(', ') };
  return {
    steps: [
      step(
        sentence('controlPlane.dataDirectory', params),
        `sudo grep -n -e data-dir -e path: -e mountPath ${quoteWord(manifest.path)}`,
        directory,
        host.name,
      ),
      step(
        sentence('controlPlane.otherDatabase', params),
        `sudo ls -l ${quoteWord(others[0] ?? '')}/member/snap`,
        'db',
        host.name,
      ),
    ],
    cause: {
      text: sentence(used ? 'controlPlane.emptyDatabase' : 'controlPlane.unmountedDatabase', params),
      where: [{ host: host.name, path: manifest.path, field: '--data-dir, spec.volumes' }],
    },
  };
}
